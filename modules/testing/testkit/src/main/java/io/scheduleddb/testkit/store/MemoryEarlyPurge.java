package io.scheduleddb.testkit.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.log.HistoryCommand.Recorded;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.testkit.store.Tables.ExecutionKey;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Early purging in one transaction. The marks that record how far each job's history has been
/// purged are keyed by job ID alone, unlike in the SQLite store.
record MemoryEarlyPurge(Tables tables, MemoryWriter writer) implements EarlyPurgeStore.Writer {
  private static final Comparator<Recorded> OLDEST =
      Comparator.comparing(Recorded::at)
          .thenComparingLong(Recorded::job)
          .thenComparing(Recorded::due);

  record RetryMark(String id, Instant through, Instant expiry) {}

  private static @Nullable Instant through(Tables tables, JobId id) {
    RetryMark retry = tables.retryMarks.get(id.value());
    return retry == null
        ? tables.purgeMarks.get(id.value())
        : tables.purgeMarks.getOrDefault(id.value(), retry.through);
  }

  /// Reads the committed state.
  record Committed(MemoryJobStore store) implements EarlyPurgeStore.Reader {
    @Override
    public boolean isNewCluster() {
      return store.committed(tables -> !tables.newCluster.isEmpty());
    }

    @Override
    public @Nullable Instant purgedThrough(JobId id) {
      return store.committed(tables -> through(tables, id));
    }

    @Override
    public EarlyPurgeStore.Scan scan(
        NamespaceName namespace, @Nullable Recorded after, Instant before, int limit) {
      return store.committed(tables -> {
        List<Recorded> examined =
            tables.history.entrySet().stream()
                .map(each ->
                    new Recorded(
                        each.getKey().job(), each.getKey().due(), each.getValue().recordedAt()))
                .filter(each -> each.at().isBefore(before))
                .filter(each -> after == null || OLDEST.compare(each, after) > 0)
                .sorted(OLDEST)
                .limit(limit)
                .toList();
        return new EarlyPurgeStore.Scan(
            examined.stream().filter(each -> isWanted(tables, namespace, each)).toList(),
            examined.isEmpty() ? null : examined.getLast());
      });
    }

    @Override
    public List<String> queuesWithRetention() {
      return store.committed(tables ->
          tables.queues.values().stream()
              .filter(queue -> queue.keepCompleted() != null)
              .map(Queue::name)
              .toList());
    }

    /// Examines the whole queue at once.
    @Override
    public EarlyPurgeStore.Scan scanQueue(
        String queue, @Nullable Recorded after, Instant before, Instant now, int limit) {
      List<Recorded> completed =
          scan(NamespaceName.of(queue), null, before, Integer.MAX_VALUE).completed().stream()
              .filter(each -> {
                Job job = store.reader().job(each.job());
                return job != null
                    && queue.equals(job.spec().placement().queue())
                    && !Uniqueness.isInWindow(job, now);
              })
              .limit(limit)
              .toList();
      return new EarlyPurgeStore.Scan(completed, null);
    }

    private static boolean isWanted(Tables tables, NamespaceName namespace, Recorded execution) {
      Job job = tables.jobs.get(execution.job());
      Tables.Ending ending = tables.history.get(new ExecutionKey(execution.job(), execution.due()));
      return job != null
          && job.id().namespace().equals(namespace)
          && Objects.requireNonNull(ending).outcome() == Outcome.COMPLETED
          && tables.notifications.keySet().stream().noneMatch(place -> place.job() == job.number());
    }
  }

  @Override
  public boolean markNewIfUnused() {
    if (tables.numbers.size() == 1 && tables.numbers.containsValue(0L)) {
      writer.set(tables.newCluster, Tables.ONLY, true);
      return true;
    }
    return false;
  }

  @Override
  public @Nullable Instant purgedThrough(JobId id) {
    return through(tables, id);
  }

  @Override
  public void mark(JobId id, Instant through) {
    writer.set(tables.purgeMarks, id.value(), through);
  }

  @Override
  public boolean unmark(JobId id) {
    boolean marked = through(tables, id) != null;
    writer.set(tables.retryMarks, id.value(), null);
    writer.set(tables.purgeMarks, id.value(), null);
    return marked;
  }

  @Override
  public void markUntil(JobId id, Instant through, Instant expiry) {
    writer.set(tables.retryMarks, id.value(), new RetryMark(id.value(), through, expiry));
  }

  @Override
  public int expireMarks(Instant before, Instant now, int limit) {
    List<String> old =
        tables.purgeMarks.entrySet().stream()
            .filter(each -> each.getValue().isBefore(before))
            .sorted(Map.Entry.comparingByValue())
            .limit(limit)
            .map(Map.Entry::getKey)
            .toList();
    old.forEach(id -> writer.set(tables.purgeMarks, id, null));
    List<RetryMark> expired =
        tables.retryMarks.values().stream()
            .filter(mark -> mark.expiry.isBefore(now))
            .sorted(Comparator.comparing(RetryMark::expiry))
            .limit((long) limit - old.size())
            .toList();
    expired.forEach(mark -> writer.set(tables.retryMarks, mark.id, null));
    return old.size() + expired.size();
  }

  @Override
  public void removeExecution(long job, Instant due) {
    var _ = writer.dependencies().purge(job, due, due, Integer.MAX_VALUE);
    List.copyOf(tables.attempts(job, due, due).keySet())
        .forEach(attempt -> writer.set(tables.attempts, attempt, null));
    writer.pastSpecs().removeUnused(job);
    writer.set(tables.history, new ExecutionKey(job, due), null);
  }

  @Override
  public boolean removeIfWithoutHistory(Job job) {
    boolean empty =
        Tables.of(job.number(), tables.history).isEmpty()
            && tables.attempts(job.number(), Instant.MIN, Instant.MAX).isEmpty();
    if (empty) {
      var _ =
          writer.dependencies().purge(job.number(), Instant.MIN, Instant.MAX, Integer.MAX_VALUE);
      writer.forget(job);
    }
    return empty;
  }
}
