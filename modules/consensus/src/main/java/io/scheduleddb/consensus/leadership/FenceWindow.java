package io.scheduleddb.consensus.leadership;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/// The period in which this node may start calls as the leader. When a majority confirms a poll,
/// the window is open for a fixed duration, counted from the moment that the poll was sent.
///
/// The window expires as soon as either of two clocks has passed the window's end time.
/// `System.nanoTime` keeps running while the process is stopped and is unaffected by clock
/// adjustments. The system clock covers a suspension of the machine, during which `System.nanoTime`
/// stops. Thread-safe.
public final class FenceWindow {
  private final Duration length;
  private final Leadership leadership;
  private final InstantSource wall;
  private final LongSupplier nanos;
  private final AtomicInteger suspensions = new AtomicInteger();
  private volatile Expiry expiry = new Expiry(Leadership.NONE, new Moment(Instant.MIN, 0));

  /// A point in time according to both clocks.
  public record Moment(Instant wall, long nanos) {
    private Moment plus(Duration span) {
      return new Moment(wall.plus(span), nanos + span.toNanos());
    }
  }

  private record Expiry(long term, Moment until) {}

  /// @param wall the system clock
  /// @param nanos the monotonic clock, in nanoseconds
  public FenceWindow(
      Duration length, Leadership leadership, InstantSource wall, LongSupplier nanos) {
    this.length = length;
    this.leadership = leadership;
    this.wall = wall;
    this.nanos = nanos;
  }

  public Moment now() {
    return new Moment(wall.instant(), nanos.getAsLong());
  }

  /// Extends the window after a majority confirmed `term` in a poll that was sent at `sentAt`.
  public synchronized void confirmed(long term, Moment sentAt) {
    Moment until = sentAt.plus(length);
    if (expiry.term != term || until.nanos - expiry.until.nanos > 0) {
      expiry = new Expiry(term, until);
    }
  }

  /// Suspends the window, regardless of confirmations, until a matching call to [#resume].
  void suspend() {
    suspensions.incrementAndGet();
  }

  void resume() {
    suspensions.decrementAndGet();
  }

  /// Returns the remaining time in nanoseconds, or zero if the window is expired or suspended.
  long left() {
    Moment until = expiry.until;
    if (!isOpen()) {
      return 0;
    }
    long byWall = Duration.between(wall.instant(), until.wall).toNanos();
    return Math.max(0, Math.min(until.nanos - nanos.getAsLong(), byWall));
  }

  /// Returns whether the window is open now.
  public boolean isOpen() {
    Expiry current = expiry;
    return suspensions.get() == 0
        && leadership.leads()
        && leadership.term() == current.term
        && nanos.getAsLong() - current.until.nanos < 0
        && wall.instant().isBefore(current.until.wall);
  }
}
