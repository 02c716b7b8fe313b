package io.scheduleddb.testkit.store;

import io.scheduleddb.api.job.HandlerKey;
import io.scheduleddb.api.store.ExecutionTotals;
import io.scheduleddb.api.store.HandlerRollupKey;
import io.scheduleddb.api.store.StatisticsRange;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/// The rollups of each queue and handler.
record MemoryHandlerRollups(Tables tables, MemoryWriter writer) {
  static final Comparator<HandlerRollupKey> ORDER =
      Comparator.comparing(HandlerRollupKey::range)
          .thenComparingLong(HandlerRollupKey::startMillis)
          .thenComparingLong(HandlerRollupKey::namespace)
          .thenComparing(key -> key.handler().queue())
          .thenComparing(key -> key.handler().handler());

  void change(long job, HandlerKey handler, Instant at, Consumer<ExecutionTotals> change) {
    change(minuteKey(job, handler, at), change);
  }

  static ExecutionTotals ofMinute(Tables tables, long job, HandlerKey handler, Instant at) {
    return tables.handlerRollups.getOrDefault(minuteKey(job, handler, at), new ExecutionTotals());
  }

  private static HandlerRollupKey minuteKey(long job, HandlerKey handler, Instant at) {
    return new HandlerRollupKey(
        job >> MemoryNamespaces.BITS, StatisticsRange.HOUR, at.toEpochMilli(), handler);
  }

  private void change(HandlerRollupKey wanted, Consumer<ExecutionTotals> change) {
    HandlerRollupKey key =
        tables.handlerRollups.containsKey(wanted) || hasRoom(wanted.other())
            ? wanted
            : wanted.other();
    ExecutionTotals totals = new ExecutionTotals();
    ExecutionTotals stored = tables.handlerRollups.get(key);
    change.accept(stored == null ? totals : totals.addAll(stored));
    writer.set(tables.handlerRollups, key, totals);
  }

  /// The key for other handlers sorts first in its period.
  private boolean hasRoom(HandlerRollupKey other) {
    return tables.handlerRollups.tailMap(other).keySet().stream()
            .takeWhile(key -> key.other().equals(other))
            .count()
        < HandlerRollupKey.MAX_PER_PERIOD;
  }

  int compact(Instant now, int limit) {
    int removed = 0;
    for (StatisticsRange range : StatisticsRange.values()) {
      long before = now.minus(range.length()).toEpochMilli();
      List<HandlerRollupKey> expired =
          tables.handlerRollups.keySet().stream()
              .filter(key -> key.range() == range && key.startMillis() < before)
              .limit(Math.max(0, limit - removed))
              .toList();
      for (HandlerRollupKey key : expired) {
        HandlerRollupKey coarser = key.coarser();
        if (coarser != null) {
          change(
              coarser, sum -> sum.addAll(Objects.requireNonNull(tables.handlerRollups.get(key))));
        }
        writer.set(tables.handlerRollups, key, null);
      }
      removed += expired.size();
    }
    return removed;
  }
}
