package io.scheduleddb.consensus.leadership;

import io.scheduleddb.consensus.config.ClusterClock.Standing;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Decides whether a leader may use its clock to timestamp entries and to start due calls.
///
/// Timestamps in the log never decrease, so a timestamp that is too far in the future would force
/// every later leader to use it, too. A new leader therefore timestamps no entry until it has
/// compared its clock with those of the members, which takes one round trip. If too few members
/// report their time, the leader proceeds anyway after a second. However, once its clock has been
/// found skewed, the leader must wait for a successful comparison. Results don't carry over to the
/// next term.
///
/// Thread-safe.
public final class ClockGate {
  private static final Duration COMPARISON_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

  private final BooleanSupplier alone;
  private long term = Leadership.NONE;
  private long since;
  private Standing last = Standing.UNSURE;

  /// @param alone returns whether this node is the only member
  public ClockGate(BooleanSupplier alone) {
    this.alone = alone;
  }

  /// Records the result of a clock comparison that this node made as the leader of `term`.
  public synchronized void compared(long term, Standing found) {
    enter(term);
    boolean conclusive = this.term == term && found != Standing.UNSURE;
    last = conclusive ? found : last;
  }

  private void enter(long entered) {
    if (entered > term) {
      term = entered;
      since = System.nanoTime();
      last = Standing.UNSURE;
    }
  }

  /// Returns whether this node, as the leader of `term`, may timestamp entries.
  public synchronized boolean isOpen(long term) {
    enter(term);
    if (this.term != term) {
      return false;
    }
    return switch (last) {
      case AGREES -> true;
      case UNSURE ->
          alone.getAsBoolean() || System.nanoTime() - since > COMPARISON_TIMEOUT.toNanos();
      case SKEWED -> alone.getAsBoolean();
    };
  }

  /// Returns whether the last conclusive comparison in `term` found the clock correct.
  public synchronized boolean agrees(long term) {
    return this.term == term && last == Standing.AGREES;
  }

  /// Returns whether the last conclusive comparison in `term` found the clock skewed.
  public synchronized boolean isSkewed(long term) {
    return this.term == term && last == Standing.SKEWED;
  }

  /// Waits until the gate is open for the term in which this node leads. Returns that term, or
  /// [Leadership#NONE] if this node isn't the leader.
  public long await(Leadership leadership) throws InterruptedException {
    long leads = leadership.term();
    while (leads != Leadership.NONE && !isOpen(leads)) {
      LockSupport.parkNanos(this, POLL_INTERVAL.toNanos());
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      leads = leadership.term();
    }
    return leads;
  }
}
