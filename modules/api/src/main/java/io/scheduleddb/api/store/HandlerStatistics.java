package io.scheduleddb.api.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.HandlerKey;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sums the rollups that match a filter, both over time and by handler. Not thread-safe.
public final class HandlerStatistics {
  /// More than one namespace can have.
  private static final int MAX_ROLLUPS = 80_000;

  private static final int MAX_HANDLERS = 1_000;

  private final Filter filter;
  private final ExecutionSeries series;
  private final Map<HandlerKey, ExecutionTotals> byHandler = new LinkedHashMap<>();
  private int rollups;
  private boolean complete = true;

  /// @param namespace null for all
  /// @param queues qualified names; empty for all
  /// @param handler null for all jobs of the queues
  public record Filter(
      @Nullable NamespaceName namespace, Set<String> queues, @Nullable String handler) {}

  public HandlerStatistics(Filter filter, ExecutionSeries series) {
    this.filter = filter;
    this.series = series;
  }

  /// Adds a rollup of the filter's namespace if it matches, and returns whether more may follow.
  ///
  /// @param start not before the start of the series
  /// @param body reads the result of [ExecutionTotals#toBytes]
  public boolean add(HandlerKey key, Instant start, Supplier<byte[]> body) {
    if (++rollups > MAX_ROLLUPS || key.equals(HandlerKey.OTHER)) {
      complete = false;
    } else if ((filter.queues.isEmpty() || filter.queues.contains(key.queue()))
        && (filter.handler == null || filter.handler.equals(key.handler()))) {
      byte[] bytes = body.get();
      series.update(start, period -> period.addEncoded(bytes));
      if (byHandler.size() < MAX_HANDLERS || byHandler.containsKey(key)) {
        byHandler.computeIfAbsent(key, _ -> new ExecutionTotals()).addEncoded(bytes);
      } else {
        complete = false;
      }
    }
    return rollups <= MAX_ROLLUPS;
  }

  public Filter filter() {
    return filter;
  }

  public ExecutionSeries series() {
    return series;
  }

  public Map<HandlerKey, ExecutionTotals> byHandler() {
    return Collections.unmodifiableMap(byHandler);
  }

  /// Returns false if a limit was reached, so that the counts may be too low.
  public boolean isComplete() {
    return complete;
  }
}
