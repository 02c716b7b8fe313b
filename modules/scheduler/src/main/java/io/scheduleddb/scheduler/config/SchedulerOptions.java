package io.scheduleddb.scheduler.config;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.service.JobSimulation;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The limits of the scheduler on one node.
///
/// @param node the id of this node, as it stands in grants and in the ledger
/// @param slotGap how long a slot is; fixed when the cluster is formed; 1 s to 1 h
/// @param maxInFlight calls under way at once; more wait, so that memory stays bounded
/// @param maxInFlightPerHost calls under way at once to one host and port: a receiver that hangs
///   takes no more than this from the others
/// @param maxInFlightBytes what the calls under way carry, for the same reason
/// @param maxBuffered due entries held in memory, those that wait for a busy host included
/// @param catchUpRate how many occurrences that an outage left behind are started in a second
/// @param jobLimit stored jobs; creation is refused beyond it
/// @param retention how long finished jobs and the ledger are kept
/// @param auditRetention how long the audit log is kept
/// @param fenceWindow how long after a majority last confirmed its leadership a node may still
///   start calls, and so how long its successor waits; what the log's side takes for granted of it
///   is [#MAX_FENCE_WINDOW]
/// @param defaults for jobs that don't say it themselves
/// @param earlyPurge whether successful history is purged early when space runs short
public record SchedulerOptions(
    String node,
    Duration slotGap,
    int maxInFlight,
    int maxInFlightPerHost,
    long maxInFlightBytes,
    int maxBuffered,
    int catchUpRate,
    long jobLimit,
    Duration retention,
    Duration auditRetention,
    Duration fenceWindow,
    Defaults defaults,
    EarlyPurge earlyPurge) {
  /// No fence window is longer. A constant, because the application of log entries depends on it,
  /// and must be the same on every node.
  public static final Duration MAX_FENCE_WINDOW = Duration.ofSeconds(5);

  /// @param maxAttempts attempts for an occurrence; null: as `RetryPolicy` has it
  /// @param timeout for one attempt
  /// @param signingSecret the name of the secret that signs calls; null: none
  /// @param notices what holds for notices
  public record Defaults(
      @Nullable Integer maxAttempts,
      Duration timeout,
      @Nullable String signingSecret,
      Notices notices) {
    /// Calls that no secret signs.
    public Defaults(@Nullable Integer maxAttempts, Duration timeout) {
      this(maxAttempts, timeout, null, Notices.NONE);
    }
  }

  /// @param defaults who is told how jobs end, where neither a job nor its queue says it
  /// @param publicUrl where people reach the dashboard; null: nobody knows
  public record Notices(JobNotices defaults, @Nullable String publicUrl) {
    public static final Notices NONE = new Notices(JobNotices.NONE, null);
  }

  public SchedulerOptions {
    Invariant.check(
        slotGap.toMillis() >= 1_000 && slotGap.toHours() <= 1, "slot gap of 1 s to 1 h", slotGap);
    Invariant.check(
        !fenceWindow.isNegative() && fenceWindow.compareTo(MAX_FENCE_WINDOW) <= 0,
        "fence window of 0 to 5 s",
        fenceWindow);
    Invariant.check(maxInFlight >= 1, "max in flight", maxInFlight);
    Invariant.check(maxInFlightPerHost >= 1, "max in flight per host", maxInFlightPerHost);
    Invariant.check(maxInFlightBytes >= 1, "max bytes in flight", maxInFlightBytes);
    Invariant.check(catchUpRate >= 1, "catch-up rate", catchUpRate);
    Invariant.check(maxBuffered >= 1, "max buffered entries", maxBuffered);
  }

  /// Creates options with the default for early purging.
  public SchedulerOptions(
      String node,
      Duration slotGap,
      int maxInFlight,
      int maxInFlightPerHost,
      long maxInFlightBytes,
      int maxBuffered,
      int catchUpRate,
      long jobLimit,
      Duration retention,
      Duration auditRetention,
      Duration fenceWindow,
      Defaults defaults) {
    this(
        node,
        slotGap,
        maxInFlight,
        maxInFlightPerHost,
        maxInFlightBytes,
        maxBuffered,
        catchUpRate,
        jobLimit,
        retention,
        auditRetention,
        fenceWindow,
        defaults,
        EarlyPurge.AUTO);
  }

  /// The same for a store that lives for a moment, in which years may pass.
  public SchedulerOptions keepingAll() {
    return new SchedulerOptions(
        node,
        slotGap,
        maxInFlight,
        maxInFlightPerHost,
        maxInFlightBytes,
        maxBuffered,
        catchUpRate,
        jobLimit,
        JobSimulation.MAX_SPAN.multipliedBy(2),
        auditRetention,
        fenceWindow,
        defaults,
        EarlyPurge.OFF);
  }

  public Slots slots() {
    return new Slots(slotGap.toMillis());
  }
}
