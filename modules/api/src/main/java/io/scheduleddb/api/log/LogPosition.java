package io.scheduleddb.api.log;

/// A position in the Raft log. The position before the first entry is term 0, index -1.
public record LogPosition(long term, long index) {
  public static final LogPosition START = new LogPosition(0, -1);

  /// The number of terms that a recovery from a lost majority skips. The gap shows every replica,
  /// including those that join later, that committed entries may be missing at that point of the
  /// log.
  public static final long RECOVERY_TERM_GAP = 1_000;
}
