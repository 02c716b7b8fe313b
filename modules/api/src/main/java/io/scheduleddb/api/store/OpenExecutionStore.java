package io.scheduleddb.api.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.AttemptFailure;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Searches the slot entries of all jobs. Each search does a bounded amount of work. A filter's
/// time range applies to the scheduled time, and its outcomes are ignored. Thread-safe.
public interface OpenExecutionStore {
  /// Returns the matching entries after `after` that start at or before `until`, in the order of
  /// their start times.
  Scan byStart(Search search, SlotEntry after, Instant until);

  /// Returns the matching entries after `after` that have its untimed state, ordered by job and
  /// scheduled time.
  Scan inState(Search search, SlotEntry after, LeaseSelection leases);

  /// Narrows the `LEASED` entries, which include those of suspended executions.
  enum LeaseSelection {
    ANY,
    OPEN,
    SUSPENDED
  }

  /// Returns the worker with the latest lease of a job's latest execution that has started, or
  /// null.
  @Nullable String lastWorker(long job);

  /// Returns the matching retries after `after`, ordered by job, start time and scheduled time.
  Scan retries(Search search, SlotEntry after);

  /// Counts the retries that start after `now`, in one namespace or, if that is null, in all.
  RetryCounts retryCounts(@Nullable NamespaceName namespace, Instant now);

  /// Returns the failed attempts of open and finished executions that follow a position. The
  /// filter's time range, worker and errors apply to each attempt. A page can be empty even if more
  /// follow.
  ///
  /// @param queues the attempt or its job must have one of these; empty for any. Those of the
  ///   filter apply only to the job, so they can restrict access
  ResultPage<AttemptFailure, AttemptFailure.Place> failedAttempts(
      HistoryEntry.Filter filter, Set<String> queues, AttemptFailure.Place after, int limit);

  /// Returns the executions of a queue that are queued, parked, or due to start by `now`. Leaves
  /// out those that their recurring job hasn't advanced past, which can't be cancelled.
  QueueBacklog.Batch backlog(QueueBacklog.Selection selection, Instant now, int limit);

  /// Returns the entry of one execution, or null if the execution isn't open.
  @Nullable SlotEntry entry(long job, Instant due);

  /// Like [JobStore.Reader#slots], for the jobs of one namespace. Takes time proportional to the
  /// number of entries.
  List<JobStore.SlotLoad> slots(NamespaceName namespace, long from, long to, int limit);

  /// @param wanted an additional condition; it must not block
  /// @param limit the maximum number of results
  record Search(HistoryEntry.Filter filter, Predicate<Match> wanted, int limit) {}

  /// An entry, with the ID and status of its job.
  record Match(SlotEntry entry, JobId id, JobStatus status) {}

  /// @param next the entry after which to continue, or null at the end. It can be set even if there
  ///   are fewer matches than requested
  record Scan(List<Match> matches, @Nullable SlotEntry next) {
    public Scan {
      matches = List.copyOf(matches);
    }
  }
}
