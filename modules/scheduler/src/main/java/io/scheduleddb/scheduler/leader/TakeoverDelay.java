package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Delays a new leader's first grant and call while an earlier grant holder may still start calls.
///
/// # Length
///
/// A deposed leader keeps starting calls until its fence closes, at most one fence window after its
/// successor's election. A new grant marks entries as uncertain by time alone
/// ([Grant#uncertainUntil]), so the time of the grant must be later than the old leader's last
/// start. That start was timed by the old leader's clock, which may be ahead of this node's. The
/// delay is therefore the fence window plus the maximum clock skew. The alternative would be to
/// mark entries that are due in the near future as uncertain, but that would drop at-most-once
/// calls that were never made.
///
/// Relinquished grants need no delay. Neither do grants that this node held alone: either the
/// process that held them is dead, or it is this process, and [DeliveryFence] blocks the calls of
/// its earlier epochs. If this process delegated calls, it knows how long the delegates may still
/// start them. After a restart that is unknown, and the full delay applies.
///
/// # A clock that was set back
///
/// If the clock was set back, calls that this process started in an earlier epoch can appear to be
/// in the future. After the main delay, the leader therefore also waits until the clock passes the
/// start of its latest call, but no longer than the maximum clock skew.
///
/// # Measuring the delay
///
/// The delay is counted in short increments of the dispatcher's clock, so a clock change alters it
/// by at most one increment. A clock change doesn't affect how long the dispatcher sleeps between
/// two steps.
public final class TakeoverDelay {
  private static final Duration INCREMENT = Duration.ofMillis(20);

  private final String node;
  private final Duration wait;
  private long epoch = -1;
  private Duration left = Duration.ZERO;
  private Duration leftForClock = Duration.ZERO;
  private Instant counted = Instant.MIN;

  /// The latest time at which this process was about to start calls.
  private Instant latest = Instant.EPOCH;

  public TakeoverDelay(SchedulerOptions options) {
    this.node = options.node();
    this.wait = options.fenceWindow().plus(DeliveryFence.CLOCKS_APART);
  }

  /// Starts the delay for the epoch `next`.
  ///
  /// @param grants the grants in the store
  /// @param delegatePermit how long delegates may still start calls that this process gave them
  public void begin(long next, List<Grant> grants, Duration delegatePermit, Instant now) {
    left = grants.stream().anyMatch(this::isOthers) ? wait : delegatePermit;
    leftForClock = DeliveryFence.CLOCKS_APART;
    counted = now;
    epoch = next;
  }

  /// Notes that calls may start at `now`.
  public void calling(Instant now) {
    latest = now.isAfter(latest) ? now : latest;
  }

  /// Returns whether another process may still start calls under a grant.
  private boolean isOthers(Grant grant) {
    List<String> owners = grant.owners();
    boolean own = owners.equals(List.of(node)) || grant.epoch() == epoch;
    return !owners.isEmpty() && !own;
  }

  /// Returns whether the delay has ended. If not, call this again no later than [#next].
  public boolean isOver(Instant now) {
    Duration passed =
        now.isBefore(counted) ? Duration.ZERO : shorter(INCREMENT, Duration.between(counted, now));
    counted = now;
    if (left.isPositive()) {
      left = left.minus(passed);
    } else {
      leftForClock = leftForClock.minus(passed);
    }
    return !left.isPositive() && (now.isAfter(latest) || !leftForClock.isPositive());
  }

  public Instant next(Instant now) {
    Duration forClock = shorter(leftForClock, Duration.between(now, latest).plusMillis(1));
    return now.plus(shorter(INCREMENT, left.isPositive() ? left : forClock));
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
