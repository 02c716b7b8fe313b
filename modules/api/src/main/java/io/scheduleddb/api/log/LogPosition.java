package io.scheduleddb.api.log;

/// A position in the Raft log. The position before the first entry is term 0, index -1.
public record LogPosition(long term, long index) {
  public static final LogPosition START = new LogPosition(0, -1);
}
