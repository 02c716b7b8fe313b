package io.scheduleddb.api.telemetry;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.HandlerKey;
import io.scheduleddb.api.job.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Port for metrics, with one listener per reporting module. Every method is quick, thread-safe,
/// never throws, and does nothing by default.
public record Telemetry(Deliveries deliveries, Log log, Store store, Link link) {

  /// Records nothing.
  public static final Telemetry NONE =
      new Telemetry(Deliveries.NONE, Log.NONE, Store.NONE, Link.NONE);

  /// Metrics of the scheduler.
  public interface Deliveries {
    Deliveries NONE = new Deliveries() {};

    /// An attempt ended. Its `lateness` is the time from its planned start to its actual start.
    default void attempted(Attempt attempt) {}

    /// An attempt that was delayed by a delivery pause has ended. Such attempts are reported
    /// separately because they are late on purpose.
    default void attemptedAfterPause(Attempt attempt) {}

    /// A lease ended with this attempt.
    default void leaseEnded(Attempt attempt) {}

    /// A lease ended in a suspension.
    default void leaseSuspended() {}

    /// A worker took a lease this long after its execution was due or woken.
    default void leased(Duration lateness) {}

    /// A handler has a job or a worker, so attempts may follow.
    default void handlerSeen(HandlerKey handler) {}

    /// An attempt or a pass of a job in a queue was recorded.
    default void handled(HandlerKey handler, Attempt attempt) {}

    /// The pass that was just reported to [#handled] has ended in a suspension.
    default void handlerSuspended(HandlerKey handler) {}

    /// A suspended attempt has got its next lease.
    default void handlerResumed(HandlerKey handler) {}

    /// Executions of a job got an outcome.
    default void recorded(Outcome outcome, int count) {}

    /// The execution of a notification job got an outcome.
    default void notified(Outcome outcome) {}

    /// This leader dropped executions as misfires although there was no outage.
    default void missedInOverload(int executions) {}

    /// A slot was granted to this node.
    default void granted() {}

    /// Jobs were purged because their retention period had ended.
    default void purged(int jobs) {}

    /// Successful executions were purged before their retention ended.
    default void purgedEarly(int executions) {}
  }

  /// Metrics of the replicated log.
  public interface Log {
    Log NONE = new Log() {};

    /// One transaction applied `entries` log entries that held `commands` commands.
    default void applied(int entries, int commands, Duration took) {}

    /// The log's open segment was synced to the disk.
    default void synced(Duration took) {}

    /// This node learned of a new leader.
    default void leaderChanged() {}

    /// This replica passed a content check: its checksums were verified and its digest computed.
    default void verified(Duration took) {}

    /// Reports whether the leader has found that the voters' digests differ. Always false on other
    /// nodes.
    default void replicasDiffer(boolean differ) {}
  }

  /// Metrics of the store.
  public interface Store {
    Store NONE = new Store() {};

    /// A transaction was committed. `took` covers only the commit.
    default void committed(Duration took) {}

    /// The store's write-ahead log was synced or checkpointed into the database.
    default void checkpointed(Duration took) {}

    /// Reports whether the node's previous process ended without a shutdown.
    default void started(boolean afterCrash) {}

    /// Reports the node's cluster, once that is known.
    ///
    /// @param foundedSeconds the Unix time at which this node founded it with an empty store, or 0
    default void belongsTo(UUID cluster, long foundedSeconds) {}

    /// Registers a gauge for the size of the quarantined data. `bytes` is called at each scrape.
    default void watchQuarantine(LongSupplier bytes) {}

    /// Registers a gauge for the number of stored jobs that are affected by an update of the time
    /// zone data.
    default void watchZoneImpact(LongSupplier jobs) {}

    /// Registers the gauges for the age of the last backup and for its limit, which is zero if no
    /// backup is expected.
    default void watchBackups(LongSupplier ageSeconds, Duration maxAge) {}
  }

  /// Metrics of the link to other nodes.
  public interface Link {
    Link NONE = new Link() {};

    /// A request to another node ended.
    default void asked(RequestResult result) {}
  }

  /// The result of a request to another node.
  public enum RequestResult {
    /// The request succeeded.
    OK,
    /// The other node rejected the request.
    REFUSED,
    /// The response was missing or invalid.
    FAILED
  }

  /// The scheduler's current state, for gauges.
  ///
  /// @param inFlight the calls in flight on all nodes
  /// @param inFlightLimit the maximum number of calls in flight
  /// @param buffered the due entries held in memory
  /// @param slots the granted slots that haven't ended
  /// @param oldestDue the planned start of the oldest buffered entry, ignoring misfires and entries
  ///   that are waiting for a busy host; null if there is none
  /// @param forLeader the calls that this node is making for the leader
  /// @param searches background schedule searches that are queued or running
  /// @param stepStartedAt when the dispatcher began its current step; null while it is idle
  public record Vitals(
      int inFlight,
      int inFlightLimit,
      int buffered,
      List<Long> slots,
      @Nullable Instant oldestDue,
      int forLeader,
      int searches,
      @Nullable Instant stepStartedAt) {
    /// Returns a copy with `stepStartedAt` set to `start`.
    public Vitals inStepSince(@Nullable Instant start) {
      return new Vitals(
          inFlight, inFlightLimit, buffered, slots, oldestDue, forLeader, searches, start);
    }

    /// Returns how long the dispatcher's current step has taken so far; zero while it is idle.
    public Duration stepDuration(Instant now) {
      return stepStartedAt == null || now.isBefore(stepStartedAt)
          ? Duration.ZERO
          : Duration.between(stepStartedAt, now);
    }
  }
}
