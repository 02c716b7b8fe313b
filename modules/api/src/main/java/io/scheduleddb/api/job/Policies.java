package io.scheduleddb.api.job;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// A job's policies for misfires, overlap, delivery and repeated failures.
///
/// @param misfireMaxAge misfires older than this are recorded as missed, regardless of `misfire`;
///   null for no limit
/// @param pauseAfterFailures the number of consecutive failures after which a recurring job is
///   paused; 0 for never
/// @param unique the job's unique key, or null
/// @param holdKey whether waits keep the concurrency key; null if the job hasn't chosen
public record Policies(
    Misfire misfire,
    Overlap overlap,
    Guarantee delivery,
    @Nullable Duration misfireMaxAge,
    int pauseAfterFailures,
    TriggeredRuns triggeredRuns,
    WorkerAbsence workerAbsence,
    @Nullable Uniqueness unique,
    @Nullable Boolean holdKey) {
  /// Creates policies under which triggered runs and executions without a worker wait.
  public Policies(
      Misfire misfire,
      Overlap overlap,
      Guarantee delivery,
      @Nullable Duration misfireMaxAge,
      int pauseAfterFailures) {
    this(
        misfire,
        overlap,
        delivery,
        misfireMaxAge,
        pauseAfterFailures,
        TriggeredRuns.WAIT,
        WorkerAbsence.WAIT,
        null,
        null);
  }

  /// Creates policies with no age limit for misfires.
  public Policies(Misfire misfire, Overlap overlap, Guarantee delivery) {
    this(misfire, overlap, delivery, null, 0);
  }

  /// Returns a copy with another rule for triggered runs.
  public Policies with(TriggeredRuns other) {
    return new Policies(
        misfire,
        overlap,
        delivery,
        misfireMaxAge,
        pauseAfterFailures,
        other,
        workerAbsence,
        unique,
        holdKey);
  }

  /// Returns whether the job has `hold_key: true`. Without the field, [Queue#isExclusive] decides.
  public boolean holdsKey() {
    return Boolean.TRUE.equals(holdKey);
  }

  public @Nullable String uniqueKey() {
    return unique == null ? null : unique.key();
  }

  public @Nullable Duration uniqueFor() {
    return unique == null ? null : unique.window();
  }

  /// Returns what frees the unique key, or null for the default.
  public Uniqueness.@Nullable Release uniqueRelease() {
    return unique == null || unique.release() == Uniqueness.Release.FINISHED
        ? null
        : unique.release();
  }

  /// Returns whether the triggered runs of a dependent job wait, although others are skipped.
  public boolean queuesTriggeredRuns() {
    return overlap == Overlap.SKIP && triggeredRuns == TriggeredRuns.WAIT;
  }

  /// What [Overlap#SKIP] does to a dependent job's execution in a run that a trigger has started.
  public enum TriggeredRuns {
    WAIT,
    SKIP
  }

  /// What happens to a scheduled execution while no worker offers its handler.
  public enum WorkerAbsence {
    /// It waits for a worker.
    WAIT,
    /// The misfire policy applies, as it does after an outage.
    MISFIRE
  }

  /// How misfires are handled. An execution is a misfire if it is overdue by more than the
  /// scheduler's misfire grace period. Until then it is merely late, and is delivered.
  public enum Misfire {
    /// Deliver all of them, in order.
    FIRE_ALL,
    /// Deliver the newest; the others are recorded as missed.
    FIRE_LAST,
    /// Deliver none; all are recorded as missed.
    SKIP
  }

  /// How an execution is handled if it becomes due while an earlier execution of the job is still
  /// open.
  public enum Overlap {
    /// Record it as skipped.
    SKIP,
    /// Deliver it concurrently.
    ALLOW,
    /// Start it when the earlier one has ended. Only one execution waits; any others are recorded
    /// as skipped.
    QUEUE,
    /// Cancel the earlier one, aborting its call and its retries, and then start the new one.
    REPLACE
  }

  /// How an execution is handled if a crash leaves it uncertain whether the call was made.
  public enum Guarantee {
    /// Deliver it again, with the same `webhook-id`.
    AT_LEAST_ONCE,
    /// Record it as unknown.
    AT_MOST_ONCE
  }
}
