package io.scheduleddb.testkit.store;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.HistoryCommand.Recorded;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.JobStore.Purged;
import io.scheduleddb.testkit.store.Tables.ExecutionKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Purges old data in the same order as every other store: finished jobs, the history of deleted
/// jobs, old executions, and then old idempotency keys. Attempts are removed before their outcome,
/// and a job's history before the job.
final class MemoryPurge {
  private static final Comparator<Job> OLDEST =
      Comparator.comparing(Job::updatedAt).thenComparingLong(Job::number);
  private static final Comparator<Recorded> BY_AGE =
      Comparator.comparing(Recorded::at)
          .thenComparingLong(Recorded::job)
          .thenComparing(Recorded::due);

  private final Tables tables;
  private final MemoryWriter writer;
  private final int limit;
  private int rows;
  private int jobs;

  MemoryPurge(Tables tables, MemoryWriter writer, int limit) {
    this.tables = tables;
    this.writer = writer;
    this.limit = limit;
  }

  Purged run(
      Instant before,
      Instant keysBefore,
      Predicate<Job> isPinned,
      Predicate<Job> leavesDeclarationMarker,
      JobStore.Sweep sweep) {
    tables.jobs.values().stream()
        .filter(job ->
            job.status().isFinal()
                && !job.isDeclarationMarker()
                && job.updatedAt().isBefore(before))
        .filter(isPinned.negate())
        .sorted(OLDEST)
        .toList()
        .forEach(job -> finished(job, leavesDeclarationMarker.test(job)));
    for (long number : List.copyOf(tables.deleted.keySet())) {
      if (Stream.of(ExecutionNote.CANCELLATION_PREFIX, ExecutionNote.FOLLOWER_PREFIX)
          .allMatch(prefix ->
              writer.notes().range(number, Instant.EPOCH, prefix, prefix + '~', 1).isEmpty())) {
        history(number);
        take(tables.deleted, List.of(number));
      }
    }
    if (tables.earliestOutcome.isBefore(before)) {
      oldExecutions(before, sweep);
    }
    take(
        tables.keys,
        tables.keys.entrySet().stream()
            .filter(each -> each.getValue().usedAt().isBefore(keysBefore))
            .sorted(
                Comparator.comparing(
                        (Map.Entry<String, Tables.Key> each) -> each.getValue().usedAt())
                    .thenComparing(Map.Entry::getKey))
            .map(Map.Entry::getKey)
            .toList());
    return new Purged(rows, jobs);
  }

  private void oldExecutions(Instant before, JobStore.Sweep sweep) {
    Recorded after = sweep.after();
    List<Recorded> old =
        tables.history.entrySet().stream()
            .filter(each -> each.getValue().recordedAt().isBefore(before))
            .map(each ->
                new Recorded(
                    each.getKey().job(), each.getKey().due(), each.getValue().recordedAt()))
            .filter(each -> after == null || BY_AGE.compare(each, after) > 0)
            .sorted(BY_AGE)
            .limit(limit - rows)
            .toList();
    for (Recorded each : old) {
      if (rows < limit && !sweep.keeps(each)) {
        execution(new ExecutionKey(each.job(), each.due()));
      }
    }
  }

  private void finished(Job job, boolean leavesDeclarationMarker) {
    history(job.number());
    if (rows < limit) {
      writer.purgeJob(job, leavesDeclarationMarker);
      jobs++;
      rows++;
    }
  }

  private void history(long job) {
    rows += writer.dependencies().purge(job, Instant.MIN, Instant.MAX, limit - rows);
    take(tables.attempts, tables.attempts(job, Instant.MIN, Instant.MAX).keySet());
    take(tables.history, Tables.of(job, tables.history).keySet());
  }

  private void execution(ExecutionKey it) {
    rows += writer.dependencies().purge(it.job(), it.due(), it.due(), limit - rows);
    take(tables.attempts, tables.attempts(it.job(), it.due(), it.due()).keySet());
    writer.pastSpecs().removeUnused(it.job());
    take(tables.history, List.of(it));
  }

  /// Removes `keys` from `table`, stopping when this purge has removed `limit` rows in total.
  private <K, V> void take(Map<K, V> table, Collection<K> keys) {
    for (K key : new ArrayList<>(keys)) {
      if (rows == limit) {
        return;
      }
      writer.set(table, key, null);
      rows++;
    }
  }
}
