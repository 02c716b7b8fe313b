package io.scheduleddb.consensus.replication;

/// Indicates that the log rejected a batch before appending it, so it will never be applied.
public final class NotAppendedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public NotAppendedException(String why) {
    super(why, null, false, false);
  }
}
