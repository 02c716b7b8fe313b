package io.scheduleddb.consensus.logfile;

/// The range of the log on disk. Indexes are inclusive; `last` is less than `first` if the log is
/// empty.
///
/// @param bytes the total size of its files
public record LogExtent(long first, long last, long bytes) {
  public static final LogExtent EMPTY = new LogExtent(0, -1, 0);

  public long entries() {
    return last - first + 1;
  }
}
