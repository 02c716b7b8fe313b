package io.scheduleddb.consensus.leadership;

import java.time.Duration;
import java.util.function.LongSupplier;

/// Decides when one follower learns the commit index. A follower applies entries as soon as it
/// knows that they are committed. While nothing waits there, holding the index back saves a message
/// for each entry, and lets several entries share a transaction. Thread-safe.
public final class CommitDelay {
  /// After this time, the index gets its own message. After half of it, it is sent with entries.
  public static final Duration MAX = Duration.ofMillis(200);

  private final LongSupplier nanoTime;
  private long sentCommit;
  private long sentEntry;
  private long wantedCommit;
  private long promptUntil;

  /// When the first entry after `sentCommit` was sent, or slightly later.
  private long delayedSince;

  private boolean isTimerSet;

  public CommitDelay(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    promptUntil = nanoTime.getAsLong();
    delayedSince = promptUntil - MAX.toNanos();
  }

  /// Records that the follower waits for `commit`, and for every later index during `span`.
  public synchronized void want(long commit, Duration span) {
    wantedCommit = Math.max(wantedCommit, commit);
    long until = nanoTime.getAsLong() + span.toNanos();
    promptUntil = until - promptUntil > 0 ? until : promptUntil;
  }

  /// Returns whether `commit` is higher than the index that was last sent.
  public synchronized boolean isNew(long commit) {
    return commit > sentCommit;
  }

  /// Returns whether a new commit index needs its own message now.
  public synchronized boolean isOver() {
    return isOverAfter(MAX.toNanos());
  }

  /// Returns the index to send with entries, given that the log is committed up to `commit`.
  public synchronized long withEntries(long commit) {
    return isOverAfter(MAX.toNanos() / 2) ? commit : Math.min(commit, sentCommit);
  }

  private boolean isOverAfter(long nanos) {
    long now = nanoTime.getAsLong();
    return wantedCommit > sentCommit || promptUntil - now > 0 || now - delayedSince >= nanos;
  }

  /// Records a message with a commit index, after which the follower's log ends at `lastEntry`.
  public synchronized void sent(long commit, long lastEntry) {
    if (commit > sentCommit || sentCommit >= sentEntry) {
      delayedSince = nanoTime.getAsLong();
      isTimerSet = commit < lastEntry;
    }
    sentCommit = commit;
    sentEntry = lastEntry;
  }

  /// Returns the milliseconds until the delay ends. Once it has ended, returns 0 a single time, so
  /// that a caller who can't send yet doesn't spin. Returns `Long.MAX_VALUE` if there is no delay.
  public synchronized long remainingMillis() {
    if (!isTimerSet) {
      return Long.MAX_VALUE;
    }
    long nanos = Math.max(0, delayedSince + MAX.toNanos() - nanoTime.getAsLong());
    isTimerSet = nanos > 0;
    return Math.ceilDiv(nanos, 1_000_000);
  }
}
