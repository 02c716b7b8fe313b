package io.scheduleddb.api.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Port for controlling when pending attempts start. Blocks and reports errors like [JobService].
public interface DeliveryService {
  /// Starts the job's pending retries now, under their existing webhook-id.
  ///
  /// @param keepsSleeps false to end the job's sleeps and snoozes if it has no such retry
  Job retryNow(JobId id, boolean keepsSleeps, @Nullable IdempotencyKey key, Precondition expected);

  /// Retries a job that a user has named, which may end a sleep.
  default Job retryNow(JobId id, @Nullable IdempotencyKey key, Precondition expected) {
    return retryNow(id, false, key, expected);
  }

  /// Starts the pending retries of only some executions.
  ///
  /// @param dues their scheduled times; not empty
  void retryExecutions(JobId id, List<Instant> dues, Precondition expected);

  /// Returns whether deliveries are paused.
  DeliveryState state(Consistency consistency);

  /// Returns the locally stored state, without waiting for the log.
  DeliveryState storedState();

  /// Returns since when executions are held because a disk is nearly full, or null if they aren't.
  /// Reads the local store, without waiting for the log.
  @Nullable Instant heldSince();

  /// Pauses all deliveries of the cluster. The leader starts no attempt after this has returned;
  /// see also [#deposedLeaderMayCall].
  DeliveryState pause(@Nullable String reason);

  /// Resumes deliveries; does nothing if they aren't paused.
  DeliveryState resume();

  /// Returns whether a deposed leader may still start calls. It doesn't know of any change since
  /// its successor's election, so one that stops calls must not be acknowledged until this is
  /// false.
  boolean deposedLeaderMayCall();

  /// Returns whether a worker may still start a job that an applied pause, cancellation or deletion
  /// has stopped. That lasts for at most [io.scheduleddb.api.lease.LeaseRequest#START_WINDOW].
  ///
  /// @param namespace the namespace of the request, which doesn't wait for the changes of others;
  ///   null for all
  boolean workerMayStartStoppedJob(@Nullable NamespaceName namespace);

  /// Returns the earliest start time among the open executions of the job with this number. Returns
  /// [Instant#MIN] if one of them has no start time, such as a leased one, or if none is open.
  /// Reads the local store, without waiting for the log.
  Instant earliestStart(long job);
}
