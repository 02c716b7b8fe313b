package io.scheduleddb.consensus.leadership;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/// The period in which this node may start calls as the leader. When a majority confirms a poll,
/// the lease is valid for a fixed duration, counted from the moment that the poll was sent.
///
/// The lease expires as soon as either of two clocks has passed the lease's end time.
/// `System.nanoTime` keeps running while the process is stopped and is unaffected by clock
/// adjustments. The system clock covers a suspension of the machine, during which `System.nanoTime`
/// stops. Thread-safe.
public final class LeaderLease {
  private final Duration window;
  private final Leadership leadership;
  private final InstantSource wall;
  private final LongSupplier nanos;
  private final AtomicInteger suspensions = new AtomicInteger();
  private volatile Lease lease = new Lease(Leadership.NONE, new Moment(Instant.MIN, 0));

  /// A point in time according to both clocks.
  public record Moment(Instant wall, long nanos) {
    private Moment plus(Duration span) {
      return new Moment(wall.plus(span), nanos + span.toNanos());
    }
  }

  private record Lease(long term, Moment until) {}

  /// @param wall the system clock
  /// @param nanos the monotonic clock, in nanoseconds
  public LeaderLease(
      Duration window, Leadership leadership, InstantSource wall, LongSupplier nanos) {
    this.window = window;
    this.leadership = leadership;
    this.wall = wall;
    this.nanos = nanos;
  }

  public Moment now() {
    return new Moment(wall.instant(), nanos.getAsLong());
  }

  /// Extends the lease after a majority confirmed `term` in a poll that was sent at `sentAt`.
  public synchronized void confirmed(long term, Moment sentAt) {
    Moment until = sentAt.plus(window);
    if (lease.term != term || until.nanos - lease.until.nanos > 0) {
      lease = new Lease(term, until);
    }
  }

  /// Suspends the lease, regardless of confirmations, until a matching call to [#release].
  void hold() {
    suspensions.incrementAndGet();
  }

  void release() {
    suspensions.decrementAndGet();
  }

  /// Returns the remaining time in nanoseconds, or zero if the lease is expired or suspended.
  long left() {
    Moment until = lease.until;
    if (!isOpen()) {
      return 0;
    }
    long byWall = Duration.between(wall.instant(), until.wall).toNanos();
    return Math.max(0, Math.min(until.nanos - nanos.getAsLong(), byWall));
  }

  /// Returns whether the lease is valid now.
  public boolean isOpen() {
    Lease current = lease;
    return suspensions.get() == 0
        && leadership.leads()
        && leadership.term() == current.term
        && nanos.getAsLong() - current.until.nanos < 0
        && wall.instant().isBefore(current.until.wall);
  }
}
