package io.scheduleddb.testkit.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.HandlerKey;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.store.ExecutionSeries;
import io.scheduleddb.api.store.ExecutionTotals;
import io.scheduleddb.api.store.HandlerStatistics;
import io.scheduleddb.api.store.StatisticsStore;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The rollups of calls and outcomes. Like SQLite, it also keeps the sum of all team namespaces, so
/// that a purge counts the same number of rows.
record MemoryStatistics(Tables tables, MemoryWriter writer) implements StatisticsStore.Writer {
  private static final long TEAMS = -1;

  /// Identifies a rollup. Minutes sort before hours.
  record RollupKey(ChronoUnit unit, Instant start, long namespace) {
    static final Comparator<RollupKey> ORDER =
        Comparator.comparing(RollupKey::unit)
            .thenComparing(RollupKey::start)
            .thenComparingLong(RollupKey::namespace);

    RollupKey {
      start = start.truncatedTo(unit);
    }
  }

  /// Reads the committed state.
  record Committed(MemoryJobStore store) implements StatisticsStore.Reader {
    @Override
    public void addNamespace(@Nullable NamespaceName namespace, ExecutionSeries series) {
      var _ =
          store.committed(tables -> {
            tables.rollups.forEach((period, totals) -> {
              if (namespace == null
                  ? period.namespace != TEAMS
                  : isOf(tables, namespace, period.namespace)) {
                series.update(period.start, each -> each.addAll(totals));
              }
            });
            return series;
          });
    }

    @Override
    public ExecutionTotals ofMinute(long job, HandlerKey handler, Instant at) {
      return store.committed(tables -> MemoryHandlerRollups.ofMinute(tables, job, handler, at));
    }

    @Override
    public void addHandlers(HandlerStatistics statistics) {
      NamespaceName namespace = statistics.filter().namespace();
      var _ =
          store.committed(tables -> {
            tables.handlerRollups.forEach((key, totals) -> {
              Instant start = Instant.ofEpochMilli(key.startMillis());
              if (!start.isBefore(statistics.series().from())
                  && (namespace == null || isOf(tables, namespace, key.namespace()))) {
                statistics.add(key.handler(), start, totals::toBytes);
              }
            });
            return statistics;
          });
    }

    private static boolean isOf(Tables tables, NamespaceName namespace, long number) {
      Long job = tables.numbers.get(namespace.isDefault() ? Tables.ONLY : namespace.value());
      return job != null && job >> MemoryNamespaces.BITS == number;
    }

    @Override
    public boolean addJob(Job job, ExecutionSeries series) {
      return store.committed(tables -> {
        boolean allOutcomes =
            add(
                Tables.of(job.number(), tables.history),
                Tables.Ending::recordedAt,
                (period, ending) -> period.add(ending.outcome()),
                series);
        boolean allAttempts =
            add(
                tables.attempts(job.number(), Instant.MIN, Instant.MAX),
                attempt -> attempt.result().endedAt(),
                ExecutionTotals::add,
                series);
        boolean allPasses = true;
        for (var executions :
            List.of(
                Tables.of(job.number(), tables.history).keySet(),
                Tables.of(job.number(), tables.pending).keySet())) {
          for (Tables.ExecutionKey each : executions) {
            allPasses &= series.add(store.reader().notes().passes(each.job(), each.due()));
          }
        }
        return allOutcomes && allAttempts && allPasses;
      });
    }

    private static <V> boolean add(
        NavigableMap<?, V> rows,
        Function<V, Instant> time,
        BiConsumer<ExecutionTotals, V> count,
        ExecutionSeries series) {
      List<V> newest =
          rows.descendingMap().values().stream().limit(StatisticsStore.MAX_ROWS_PER_JOB).toList();
      newest.forEach(row -> series.update(time.apply(row), period -> count.accept(period, row)));
      return newest.size() < StatisticsStore.MAX_ROWS_PER_JOB
          || time.apply(newest.getLast()).isBefore(series.from());
    }
  }

  @Override
  public void count(long job, Instant at, Attempt attempt) {
    change(job, at, totals -> totals.add(attempt));
  }

  @Override
  public void count(long job, Instant at, Outcome outcome) {
    change(job, at, totals -> totals.add(outcome));
  }

  @Override
  public void countForHandler(long job, HandlerKey handler, Instant at, Attempt attempt) {
    Consumer<ExecutionTotals> addWait = totals -> totals.addWait(attempt.waited());
    change(job, at, addWait);
    new MemoryHandlerRollups(tables, writer)
        .change(job, handler, at, addWait.andThen(totals -> totals.add(attempt)));
  }

  @Override
  public void countForHandler(long job, HandlerKey handler, Instant at, Outcome outcome) {
    new MemoryHandlerRollups(tables, writer)
        .change(job, handler, at, totals -> totals.add(outcome));
  }

  @Override
  public void countSuspension(long job, HandlerKey handler, Instant at) {
    new MemoryHandlerRollups(tables, writer)
        .change(job, handler, at, ExecutionTotals::addSuspension);
    change(job, at, ExecutionTotals::addSuspension);
  }

  @Override
  public void countResumption(long job, HandlerKey handler, Instant at) {
    new MemoryHandlerRollups(tables, writer)
        .change(job, handler, at, ExecutionTotals::addResumption);
    change(job, at, ExecutionTotals::addResumption);
  }

  private void change(long job, Instant at, Consumer<ExecutionTotals> change) {
    long namespace = job >> MemoryNamespaces.BITS;
    change(new RollupKey(ChronoUnit.MINUTES, at, namespace), change);
    if (namespace != 0) {
      change(new RollupKey(ChronoUnit.MINUTES, at, TEAMS), change);
    }
  }

  /// Changes a copy, because the values in the tables must be immutable.
  private void change(RollupKey period, Consumer<ExecutionTotals> change) {
    ExecutionTotals totals = new ExecutionTotals();
    ExecutionTotals stored = tables.rollups.get(period);
    change.accept(stored == null ? totals : totals.addAll(stored));
    writer.set(tables.rollups, period, totals);
  }

  @Override
  public int compact(Instant now, int limit) {
    List<RollupKey> minutes =
        older(ChronoUnit.MINUTES, now.minus(StatisticsStore.MINUTES_KEPT), limit);
    for (RollupKey minute : minutes) {
      ExecutionTotals totals = Objects.requireNonNull(tables.rollups.get(minute));
      change(
          new RollupKey(ChronoUnit.HOURS, minute.start, minute.namespace),
          hour -> hour.addAll(totals));
      writer.set(tables.rollups, minute, null);
    }
    List<RollupKey> hours =
        older(ChronoUnit.HOURS, now.minus(StatisticsStore.HOURS_KEPT), limit - minutes.size());
    hours.forEach(hour -> writer.set(tables.rollups, hour, null));
    int removed = minutes.size() + hours.size();
    return removed + new MemoryHandlerRollups(tables, writer).compact(now, limit - removed);
  }

  private List<RollupKey> older(ChronoUnit unit, Instant before, int limit) {
    return tables.rollups.keySet().stream()
        .filter(period -> period.unit == unit && period.start.isBefore(before))
        .limit(Math.max(0, limit))
        .toList();
  }

  @Override
  public ExecutionTotals ofMinute(long job, HandlerKey handler, Instant at) {
    return MemoryHandlerRollups.ofMinute(tables, job, handler, at);
  }

  @Override
  public @Nullable Instant lastAttemptPeriod(long job, HandlerKey handler, Instant since) {
    return tables.handlerRollups.entrySet().stream()
        .filter(each ->
            each.getKey().namespace() == job >> MemoryNamespaces.BITS
                && each.getKey().handler().equals(handler)
                && each.getValue().attempts() > 0)
        .map(each -> Instant.ofEpochMilli(each.getKey().startMillis()))
        .filter(start -> !start.isBefore(since))
        .max(Comparator.naturalOrder())
        .orElse(null);
  }
}
