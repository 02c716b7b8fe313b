package io.scheduleddb.consensus.config;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// This node's clock, protected against jumps. It determines when jobs are due.
///
/// A system clock that is set an hour ahead would irreversibly deliver an hour of jobs early. A
/// jump of the system clock (more than half a second relative to the monotonic clock) is therefore
/// ignored: time advances by the monotonic clock until a majority of the machines has the new time,
/// or until this node turns out to be the only voter. Gradual corrections, such as NTP slewing, are
/// followed immediately.
///
/// Members report their system time, not this clock's time. Otherwise a jump that affects all
/// members, for example when their shared host is suspended, would never be accepted, because each
/// member would wait for the others to accept it first. The leader determines the majority's time
/// ([#compare]), and the followers adopt the leader's time ([#adoptLeaderTime]).
///
/// A leader's clock is [Standing#SKEWED] if more than half of the voters are ahead of it by more
/// than the tolerance, or more than half are behind it. Such a leader appends no commands and
/// starts no calls (`ClockGate`). The node with the median time is never skewed, so there is always
/// a node that can lead.
///
/// Thread-safe.
public final class ClusterClock implements InstantSource {
  /// The largest difference at which two clocks count as equal.
  public static final Duration TOLERANCE = Duration.ofMillis(500);

  private static final Duration NEGATIVE_TOLERANCE = TOLERANCE.negated();

  /// How many consecutive mismatches with the leader's time it takes for this node to accept a jump
  /// of its system clock (`MISMATCHES_TO_FOLLOW`) or to report skew (`MISMATCHES_TO_REPORT`). One
  /// mismatch isn't enough, because a delayed message looks the same as skew.
  private static final int MISMATCHES_TO_FOLLOW = 2;

  private static final int MISMATCHES_TO_REPORT = 3;

  private final InstantSource wall;
  private final LongSupplier nanos;
  private volatile Base base;
  private volatile @Nullable String trouble;
  private volatile boolean confirmed;
  private int mismatches;

  /// How this node's time compares with that of the other voters.
  public enum Standing {
    /// Too few voters have reported their time.
    UNSURE,
    /// A majority has the same time, or all voters have reported and this time is the median.
    AGREES,
    /// A majority is ahead of this clock, or a majority is behind it.
    SKEWED
  }

  /// A reference point: this clock's time and the monotonic time at the same moment.
  ///
  /// @param ignored how far the system clock is ahead of this clock; zero unless a jump is being
  ///   ignored
  private record Base(Instant time, long nanos, Duration ignored) {}

  /// @param wall the system clock
  /// @param nanos the monotonic clock, in nanoseconds
  public ClusterClock(InstantSource wall, LongSupplier nanos) {
    this.wall = wall;
    this.nanos = nanos;
    this.base = new Base(wall.instant(), nanos.getAsLong(), Duration.ZERO);
  }

  @Override
  public Instant instant() {
    Base from = base;
    long now = nanos.getAsLong();
    Instant kept = from.time.plusNanos(now - from.nanos);
    Instant systemTime = wall.instant().minus(from.ignored);
    Duration step = Duration.between(kept, systemTime);
    if (isWithinTolerance(step)) {
      advanceBase(from, systemTime, now);
      return systemTime;
    }
    return jumped(from).time;
  }

  /// Returns the uncorrected system time.
  public Instant wall() {
    return wall.instant();
  }

  /// Advances the base periodically, so that slow drift doesn't add up to a jump.
  private void advanceBase(Base from, Instant systemTime, long now) {
    if (now - from.nanos > TOLERANCE.toNanos()) {
      replace(from, new Base(systemTime, now, from.ignored));
    }
  }

  /// Handles a jump of the system clock, either away from this clock's time or back to it.
  private Base jumped(Base from) {
    long now = nanos.getAsLong();
    Instant systemTime = wall.instant();
    Instant kept = from.time.plusNanos(now - from.nanos);
    Duration ahead = Duration.between(kept, systemTime);
    return replace(
        from,
        isWithinTolerance(ahead)
            ? new Base(systemTime, now, Duration.ZERO)
            : new Base(kept, now, ahead));
  }

  /// Replaces `from` with `next` unless another thread has already replaced it. Returns the current
  /// base.
  @SuppressWarnings("ReferenceEquality") // compare-and-set by identity
  private synchronized Base replace(Base from, Base next) {
    if (base == from) {
      base = next;
    }
    return base;
  }

  /// Compares this clock with those of the other voters. Called on the leader.
  ///
  /// @param offsets how far each responding voter's system clock is ahead of [#instant]
  /// @param voters the number of voters, including this node
  public synchronized Standing compare(Collection<Duration> offsets, int voters) {
    Duration ignored = base.ignored;
    long near = offsets.stream().filter(ClusterClock::isWithinTolerance).count();
    long nearWall = offsets.stream().filter(each -> isWithinTolerance(each.minus(ignored))).count();
    if (!ignored.isZero() && nearWall + 1 > near && 2 * (nearWall + 1) > voters) {
      followJump();
      return Standing.AGREES;
    }
    long ahead =
        offsets.stream().filter(each -> !isWithinTolerance(each) && each.isPositive()).count();
    long behind = offsets.size() - near - ahead;
    if (2 * Math.max(ahead, behind) > voters) {
      trouble = "this node's clock differs from the majority's by more than 500 ms";
      confirmed = false;
      return Standing.SKEWED;
    }
    trouble = describeJump(ignored);
    boolean all = offsets.size() + 1 >= voters;
    boolean agrees = all || 2 * (near + 1) > voters;
    if (agrees) {
      confirmed = true;
    }
    return agrees ? Standing.AGREES : Standing.UNSURE;
  }

  /// Compares this clock with the leader's `time`, which the leader has verified with the voters.
  public synchronized void adoptLeaderTime(Instant time) {
    Duration offset = Duration.between(instant(), time);
    Duration ignored = base.ignored;
    if (isWithinTolerance(offset)) {
      mismatches = 0;
      confirmed = true;
      trouble = describeJump(ignored);
      return;
    }
    mismatches++;
    if (mismatches >= MISMATCHES_TO_FOLLOW
        && !ignored.isZero()
        && isWithinTolerance(offset.minus(ignored))) {
      followJump();
    } else if (mismatches >= MISMATCHES_TO_REPORT) {
      confirmed = false;
      trouble = "this node's clock differs from the leader's by more than 500 ms";
    }
  }

  private void followJump() {
    base = new Base(wall.instant(), nanos.getAsLong(), Duration.ZERO);
    mismatches = 0;
    trouble = null;
  }

  /// Discards the results of earlier comparisons. An ignored jump is still reported.
  public synchronized void forget() {
    trouble = describeJump(base.ignored);
  }

  private static @Nullable String describeJump(Duration ignored) {
    return ignored.isZero()
        ? null
        : "this node's clock jumped by " + ignored + "; the jump is being ignored";
  }

  /// Returns whether this clock has agreed with the cluster's, and hasn't been found skewed since.
  public boolean isConfirmed() {
    return confirmed;
  }

  /// Returns the problem with this node's clock, or null if there is none.
  public @Nullable String trouble() {
    return trouble;
  }

  /// Returns whether a difference is within the tolerance. This is on the hot path, so it avoids
  /// `Duration.abs`, which uses `BigDecimal`.
  private static boolean isWithinTolerance(Duration difference) {
    return difference.compareTo(TOLERANCE) <= 0 && difference.compareTo(NEGATIVE_TOLERANCE) >= 0;
  }
}
