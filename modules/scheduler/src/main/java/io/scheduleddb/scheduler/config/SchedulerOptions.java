package io.scheduleddb.scheduler.config;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.service.JobSimulation;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The scheduler's settings on one node.
///
/// @param node the ID of this node, as it appears in grants and in the history
/// @param slotGap the length of a slot, from 1 s to 1 h; fixed when the cluster is formed
/// @param maxInFlight the maximum number of concurrent calls, which bounds memory
/// @param maxInFlightPerHost the maximum number of concurrent calls to one host and port, so that a
///   receiver that hangs can't use up all of `maxInFlight`
/// @param maxInFlightBytes the maximum total size of the calls in flight
/// @param maxBuffered the maximum number of due entries in memory, including those that wait for a
///   busy host
/// @param catchUpRate the number of backlog executions that start per second
/// @param jobLimit the maximum number of stored jobs
/// @param retention how long finished jobs and the history are kept
/// @param auditRetention how long the audit log is kept
/// @param fenceWindow how long a node may keep starting calls after a majority last confirmed its
///   leadership. Its successor must wait at least as long. The state machine ignores this setting
///   and assumes [#MAX_FENCE_WINDOW]
/// @param defaults the defaults for fields that a job omits
/// @param earlyPurge whether successful history is purged early when space runs short
/// @param apiUrl the URL at which receivers reach the API, without a trailing slash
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
    EarlyPurge earlyPurge,
    AuditSummaries auditSummaries,
    String apiUrl) {
  /// The upper limit of the fence window. It is a constant because the state machine depends on it
  /// and must behave the same on every node.
  public static final Duration MAX_FENCE_WINDOW = Duration.ofSeconds(5);

  /// The operator's defaults for jobs.
  ///
  /// @param maxAttempts the attempts per execution; null uses the default of `RetryPolicy`
  /// @param timeout the timeout of one attempt
  /// @param signingSecret the name of the secret that signs calls, or null
  /// @param notifications the notification settings
  public record Defaults(
      @Nullable Integer maxAttempts,
      Duration timeout,
      @Nullable String signingSecret,
      Notifications notifications) {}

  /// The operator's notification settings.
  ///
  /// @param defaults the notification rules that apply if a job, its queue and its namespace have
  ///   no rule of their own
  /// @param publicUrl the URL of the dashboard, or null if it is unknown
  /// @param cluster the ID of the cluster, which identifies the sender
  public record Notifications(JobNotifications defaults, @Nullable String publicUrl, UUID cluster) {
    public static final Notifications NONE = new Notifications(JobNotifications.NONE, null);

    /// Creates the settings of a scheduler that belongs to no cluster.
    public Notifications(JobNotifications defaults, @Nullable String publicUrl) {
      this(defaults, publicUrl, new UUID(0, 0));
    }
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

  /// Returns a copy that purges no history, for a temporary store in which years may be simulated.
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
        EarlyPurge.OFF,
        auditSummaries,
        apiUrl);
  }

  /// Returns a copy for a member of the given cluster.
  public SchedulerOptions inCluster(UUID cluster) {
    Notifications notifications =
        new Notifications(
            defaults.notifications.defaults, defaults.notifications.publicUrl, cluster);
    return new SchedulerOptions(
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
        new Defaults(defaults.maxAttempts, defaults.timeout, defaults.signingSecret, notifications),
        earlyPurge,
        auditSummaries,
        apiUrl);
  }

  public Slots slots() {
    return new Slots(slotGap.toMillis());
  }
}
