package io.scheduleddb.api.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.PurgeStage;
import io.scheduleddb.api.log.HistoryCommand.Recorded;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The part of a [JobStore] that purges history before its retention period has ended.
///
/// The history normally prevents a job from being called twice for one scheduled time. When history
/// is purged early, a *purge mark* takes over that role. The mark is the time up to which the job's
/// executions were purged. It is stored under the job's ID and remains after the job itself is
/// purged.
public interface EarlyPurgeStore {

  /// The reads that the writer and the readers have in common.
  interface View {
    /// Returns the time up to which executions of a job were purged early; null if none were.
    @Nullable Instant purgedThrough(JobId id);
  }

  /// Read operations. Thread-safe.
  interface Reader extends View {
    /// Returns whether the cluster was already using log format 18 or later when it stored its
    /// first job.
    boolean isNewCluster();

    /// Examines up to `limit` executions across all namespaces, oldest first, and returns those of
    /// `namespace` from which `stage` can remove something. Skips jobs that have an unsent
    /// notification.
    ///
    /// For [PurgeStage#EARLIER_OUTPUT], it instead examines about `limit` attempts of the
    /// namespace, in the order of their jobs, including those of open executions.
    ///
    /// @param after where the previous scan ended; null to start with the oldest
    /// @param before only what ended before this time is returned
    /// @return a scan whose `last` is null if nothing was examined
    Scan scan(
        PurgeStage stage,
        NamespaceName namespace,
        @Nullable Recorded after,
        Instant before,
        int limit);

    /// Returns the names of the queues with `keep_completed`, in order.
    List<String> queuesWithRetention();

    /// Examines up to `limit` jobs and executions of a queue in creation order, and returns the
    /// executions that completed before `before`. Skips jobs that have an unsent notification, or
    /// are within their `unique_for` at `now`.
    ///
    /// @param after where the previous scan ended; null to start with the oldest job
    /// @return a scan whose `last` is null if nothing is left to examine
    Scan scanQueue(String queue, @Nullable Recorded after, Instant before, Instant now, int limit);
  }

  /// Write operations, valid only inside [JobStore#write].
  interface Writer extends View {
    /// Makes [Reader#isNewCluster] true, unless a job or a namespace has ever been stored. Returns
    /// whether none has.
    boolean markNewIfUnused();

    /// Sets the purge mark of a job.
    void mark(JobId id, Instant through);

    /// Sets a purge mark that is needed only until `expiry`.
    void markUntil(JobId id, Instant through, Instant expiry);

    /// Removes the purge mark of a job; returns false if it has none.
    boolean unmark(JobId id);

    /// Removes up to `limit` marks that are older than `before` or have expired by `now`, and
    /// returns how many.
    int expireMarks(Instant before, Instant now, int limit);

    /// Returns the first `limit` executions of a namespace's one-time jobs with `status`, ordered
    /// by job and scheduled time.
    List<Recorded> ofOneTimeJobs(NamespaceName namespace, JobStatus status, int limit);

    /// Returns the jobs of the first 10,000 unsent notifications.
    Set<Long> notifyingJobs();

    /// Returns whether a job has an outcome for a scheduled time after `due`.
    boolean hasLaterOutcome(long job, Instant due);

    /// Returns whether a job has a run (`Outcome.isRun`) for a scheduled time after `due`.
    boolean hasLaterRun(long job, Instant due);

    /// Returns whether a job has an outcome that was recorded at or after `since`.
    boolean hasOutcomeSince(long job, Instant since);

    /// Removes the outcome and the attempts of an execution.
    void removeExecution(long job, Instant due);

    /// Removes a job unless it has any history left, and returns whether it did.
    ///
    /// @param leavesDeclarationMarker whether the job becomes a marker instead
    boolean removeIfWithoutHistory(Job job, boolean leavesDeclarationMarker);
  }

  /// The result of [Reader#scan].
  ///
  /// @param last the last execution that was examined; null if there was none
  record Scan(List<Recorded> executions, @Nullable Recorded last) {
    public Scan {
      executions = List.copyOf(executions);
    }
  }
}
