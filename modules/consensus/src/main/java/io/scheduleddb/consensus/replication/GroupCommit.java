package io.scheduleddb.consensus.replication;

import java.time.Duration;

/// Decides whether a log entry waits for more commands. In a cluster, a small entry costs more than
/// its commands, so under steady load the entries are spaced [#INTERVAL] apart.
///
/// Waiting helps only if requests arrive regardless of the responses. Callers that wait for each
/// response send nothing meanwhile, and would only be slowed down. The two look alike in advance,
/// so each wait is judged afterward: it was useful if a command arrived after its first third.
/// Entries keep waiting while about a quarter of the waits are useful. Otherwise they retry at
/// growing intervals, and only when commands overlap, which those of a lone caller never do.
///
/// A sequential caller among such requests would get one response per interval. It shows as a
/// command that follows every commit within [#TURNAROUND], and entries then wait only that long.
///
/// All times are `System.nanoTime` values. Used only by the thread `proposer`.
final class GroupCommit {
  static final Duration INTERVAL = Duration.ofMillis(20);

  /// The time from a commit until the next command of a caller that was waiting for it.
  static final Duration TURNAROUND = Duration.ofMillis(4);

  /// Random arrivals rarely follow this many commits in a row.
  private static final int MIN_FOLLOWED_COMMITS = 8;

  /// Short waits aren't judged, so the count starts again after this many commits.
  private static final int MAX_FOLLOWED_COMMITS = 128;

  /// With more commands per entry, one follows most commits by chance.
  private static final int MAX_COMMANDS_AROUND_CALLER = 5;

  /// A shorter wait shows too little about the callers.
  private static final Duration MIN_WAIT = Duration.ofMillis(2);

  /// An entry of this size already spreads its fixed cost well enough.
  private static final int ENOUGH_COMMANDS = 32;

  private static final int ENOUGH_BYTES = 64 << 10;

  private static final int USEFUL_CREDIT = 3;
  private static final int MAX_CREDIT = 12;

  /// Limits the time between two tries to 256 intervals, about five seconds.
  private static final int MIN_CREDIT = -8;

  /// Each useless wait costs one. Entries wait while this is positive.
  private int credit;

  private int followedCommits;
  private long nextEntry;
  private long nextTry;

  GroupCommit(long now) {
    nextEntry = now;
    nextTry = now;
  }

  /// Returns the nanoseconds for which an entry that could start now should wait.
  ///
  /// @param overlaps whether its first command arrived before the previous entry was committed
  /// @param committed when that entry was committed
  long waitNanos(long now, boolean overlaps, long committed) {
    if (hasSequentialCaller()) {
      return Math.max(0, Math.min(committed + TURNAROUND.toNanos() - now, nextEntry - now));
    }
    boolean mayWait = credit > 0 || (overlaps && now - nextTry >= 0);
    return mayWait && nextEntry - now >= MIN_WAIT.toNanos() ? nextEntry - now : 0;
  }

  private boolean hasSequentialCaller() {
    return followedCommits >= MIN_FOLLOWED_COMMITS;
  }

  /// Judges a wait, given when the last command arrived.
  void waited(long start, long end, long lastArrival) {
    if (hasSequentialCaller()) {
      return;
    }
    if (lastArrival - start > (end - start) / 3) {
      credit = Math.min(MAX_CREDIT, Math.max(0, credit) + USEFUL_CREDIT);
    } else {
      credit = Math.max(MIN_CREDIT, credit - 1);
      nextTry = end + (INTERVAL.toNanos() << Math.max(0, -credit));
    }
  }

  /// Records the start of an entry.
  ///
  /// @param wasFollowed whether a command arrived within [#TURNAROUND] after the last commit
  void started(long now, int commands, int bytes, boolean wasFollowed) {
    followedCommits =
        wasFollowed && credit > 0 && commands <= MAX_COMMANDS_AROUND_CALLER
            ? (followedCommits + 1) % MAX_FOLLOWED_COMMITS
            : 0;
    boolean isSmall = commands < ENOUGH_COMMANDS && bytes < ENOUGH_BYTES;
    nextEntry = isSmall ? now + INTERVAL.toNanos() : now;
  }
}
