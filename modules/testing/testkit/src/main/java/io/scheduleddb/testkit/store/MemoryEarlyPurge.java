package io.scheduleddb.testkit.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.PurgeStage;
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
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Early purging in one transaction. The marks that record how far each job's history has been
/// purged are keyed by job ID alone, unlike in the SQLite store.
record MemoryEarlyPurge(Tables tables, MemoryWriter writer) implements EarlyPurgeStore.Writer {
  private static final Comparator<Recorded> OLDEST =
      Comparator.comparing(Recorded::at)
          .thenComparingLong(Recorded::job)
          .thenComparing(Recorded::due);

  private static final Comparator<Recorded> BY_JOB =
      Comparator.comparingLong(Recorded::job).thenComparing(Recorded::due);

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
        PurgeStage stage,
        NamespaceName namespace,
        @Nullable Recorded after,
        Instant before,
        int limit) {
      boolean byJob = stage == PurgeStage.EARLIER_OUTPUT;
      Comparator<Recorded> order = byJob ? BY_JOB : OLDEST;
      List<Recorded> examined =
          store.committed(tables ->
              (byJob ? attempted(tables) : ended(tables, before))
                  .filter(each -> after == null || order.compare(each, after) > 0)
                  .sorted(order)
                  .limit(limit)
                  .toList());
      return new EarlyPurgeStore.Scan(
          examined.stream()
              .filter(each -> store.committed(tables -> isWanted(tables, stage, namespace, each)))
              .filter(each -> stage.removesExecutions() || hasOutput(stage, each, before))
              .toList(),
          examined.isEmpty() ? null : examined.getLast());
    }

    private static Stream<Recorded> ended(Tables tables, Instant before) {
      return tables.history.entrySet().stream()
          .map(each ->
              new Recorded(each.getKey().job(), each.getKey().due(), each.getValue().recordedAt()))
          .filter(each -> each.at().isBefore(before));
    }

    private static Stream<Recorded> attempted(Tables tables) {
      return tables.attempts.keySet().stream()
          .map(each -> new Recorded(each.execution().job(), each.execution().due(), Instant.EPOCH))
          .distinct();
    }

    private boolean hasOutput(PurgeStage stage, Recorded execution, Instant before) {
      List<Attempt> attempts =
          store.committed(tables ->
              List.copyOf(
                  tables.attempts(execution.job(), execution.due(), execution.due()).values()));
      Predicate<ExecutionNote<String>> exists =
          note -> store.reader().notes().note(execution.job(), execution.due(), note) != null;
      if (attempts.isEmpty()) {
        return false;
      }
      if (stage != PurgeStage.EARLIER_OUTPUT) {
        int last = attempts.getLast().number();
        return exists.test(
            stage == PurgeStage.LAST_LOGS
                ? ExecutionNote.log(last)
                : ExecutionNote.stackTrace(last));
      }
      return attempts.subList(0, attempts.size() - 1).stream()
          .filter(each -> each.result().endedAt().isBefore(before))
          .anyMatch(each ->
              !Objects.toString(each.result().excerpt(), "").isEmpty()
                  || ExecutionNote.output(each.number()).stream().anyMatch(exists));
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
          scan(PurgeStage.SUCCESSES, NamespaceName.of(queue), null, before, Integer.MAX_VALUE)
              .executions()
              .stream()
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

    private static boolean isWanted(
        Tables tables, PurgeStage stage, NamespaceName namespace, Recorded execution) {
      Job job = tables.jobs.get(execution.job());
      Tables.Ending ending = tables.history.get(new ExecutionKey(execution.job(), execution.due()));
      return job != null
          && job.id().namespace().equals(namespace)
          && (ending == null || stage.appliesTo(ending.outcome()))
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
  public List<Recorded> ofOneTimeJobs(NamespaceName namespace, JobStatus status, int limit) {
    return Committed.ended(tables, Instant.MAX)
        .filter(each -> {
          Job job = tables.jobs.get(each.job());
          return job != null
              && job.status() == status
              && !job.spec().schedule().recurring()
              && job.id().namespace().equals(namespace);
        })
        .limit(limit)
        .toList();
  }

  @Override
  public Set<Long> notifyingJobs() {
    return tables.notifications.keySet().stream()
        .limit(10_000)
        .map(place -> place.job())
        .collect(Collectors.toSet());
  }

  @Override
  public boolean hasLaterOutcome(long job, Instant due) {
    ExecutionKey next = tables.history.higherKey(new ExecutionKey(job, due));
    return next != null && next.job() == job;
  }

  @Override
  public boolean hasLaterRun(long job, Instant due) {
    return Tables.of(job, tables.history).entrySet().stream()
        .anyMatch(each -> each.getKey().due().isAfter(due) && each.getValue().outcome().isRun());
  }

  @Override
  public boolean hasOutcomeSince(long job, Instant since) {
    return Tables.of(job, tables.history).values().stream()
        .anyMatch(ending -> !ending.recordedAt().isBefore(since));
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
  public boolean removeIfWithoutHistory(Job job, boolean leavesDeclarationMarker) {
    boolean empty =
        Tables.of(job.number(), tables.history).isEmpty()
            && tables.attempts(job.number(), Instant.MIN, Instant.MAX).isEmpty();
    if (empty) {
      var _ =
          writer.dependencies().purge(job.number(), Instant.MIN, Instant.MAX, Integer.MAX_VALUE);
      writer.purgeJob(job, leavesDeclarationMarker);
    }
    return empty;
  }
}
