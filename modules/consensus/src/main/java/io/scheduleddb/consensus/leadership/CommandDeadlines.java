package io.scheduleddb.consensus.leadership;

import java.time.InstantSource;
import java.util.function.LongSupplier;

/// Translates the deadline of a forwarded command to the leader's monotonic clock, so that the
/// leader can drop a command whose caller has given up. The clocks need not be synchronized.
///
/// Each poll carries a reading of the leader's clock, which is at least that far when the poll
/// arrives. A translated deadline is therefore never late. It is early by the poll's delay, which
/// is harmless, because the sender repeats a dropped command while its caller waits. Thread-safe.
public final class CommandDeadlines {
  /// No deadline, or no reading.
  public static final long NONE = 0;

  private final ElapsedTime elapsed;
  private final LongSupplier nanoTime;
  private volatile Reading latest = new Reading(Leadership.NONE, NONE, 0);

  private record Reading(long term, long leaderNanos, long receivedNanos) {}

  public CommandDeadlines(InstantSource wall, LongSupplier nanoTime) {
    this.elapsed = new ElapsedTime(wall, nanoTime);
    this.nanoTime = nanoTime;
  }

  /// Reads the clock that this node uses as the leader.
  public long now() {
    return elapsed.nanos() + 1;
  }

  public boolean hasPassed(long deadline) {
    return deadline != NONE && now() > deadline;
  }

  /// Records the [#now] of a leader's poll.
  public void observe(long term, long leaderNanos) {
    latest = new Reading(term, leaderNanos, nanoTime.getAsLong());
  }

  /// Translates a `System.nanoTime`. Returns [#NONE] before the first poll of `term`, and for a
  /// leader before release 1.4.
  public long forLeader(long term, long deadlineNanos) {
    Reading reading = latest;
    return reading.term != term || reading.leaderNanos == NONE
        ? NONE
        : Math.max(1, reading.leaderNanos + (deadlineNanos - reading.receivedNanos));
  }
}
