package io.scheduleddb.storage;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.HistoryCommand.Recorded;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.storage.table.EarlyPurgeTable;
import io.scheduleddb.storage.table.HistoryRows;
import io.scheduleddb.storage.table.MetaTable;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The writing side of early purging. Usable only by the thread that has entered the writer's
/// session.
final class EarlyPurgeWriter implements EarlyPurgeStore.Writer {
  private final EarlyPurgeTable table;
  private final SqliteWriter writer;
  private final MetaTable meta;
  private final HistoryRows history;

  /// Whether any purge mark may exist. If not, creating a job skips the lookup.
  private boolean mayHaveMarks;

  EarlyPurgeWriter(
      EarlyPurgeTable table, SqliteWriter writer, MetaTable meta, HistoryRows history) {
    this.table = table;
    this.writer = writer;
    this.meta = meta;
    this.history = history;
    mayHaveMarks = table.hasMarks();
  }

  @Override
  public boolean markNewIfUnused() {
    if (meta.isUnused()) {
      table.markNew();
    }
    return meta.isUnused();
  }

  @Override
  public @Nullable Instant purgedThrough(JobId id) {
    return mayHaveMarks ? table.purgedThrough(id) : null;
  }

  @Override
  public void mark(JobId id, Instant through) {
    mayHaveMarks = true;
    table.mark(id, through);
  }

  @Override
  public boolean unmark(JobId id) {
    return mayHaveMarks && table.unmark(id);
  }

  @Override
  public void markUntil(JobId id, Instant through, Instant expiry) {
    mayHaveMarks = true;
    table.markUntil(id, through, expiry);
  }

  @Override
  public int expireMarks(Instant before, Instant now, int limit) {
    return mayHaveMarks ? table.expireMarks(before, now, limit) : 0;
  }

  @Override
  public List<Recorded> ofOneTimeJobs(NamespaceName namespace, JobStatus status, int limit) {
    return table.ofOneTimeJobs(namespace, status, limit);
  }

  @Override
  public Set<Long> notifyingJobs() {
    return table.notifyingJobs();
  }

  @Override
  public boolean hasLaterOutcome(long job, Instant due) {
    return table.hasLaterOutcome(job, due);
  }

  @Override
  public boolean hasLaterRun(long job, Instant due) {
    return table.hasLaterRun(job, due);
  }

  @Override
  public boolean hasOutcomeSince(long job, Instant since) {
    return table.hasOutcomeSince(job, since);
  }

  @Override
  public void removeExecution(long job, Instant due) {
    history.attempts(job, due, Integer.MAX_VALUE);
    history.outcome(job, due);
  }

  @Override
  public boolean removeIfWithoutHistory(Job job, boolean leavesDeclarationMarker) {
    if (table.hasHistory(job.number())) {
      return false;
    }
    history.attempts(job.number(), Integer.MAX_VALUE); // Only its inputs are left.
    writer.purgeJob(job, leavesDeclarationMarker);
    return true;
  }
}
