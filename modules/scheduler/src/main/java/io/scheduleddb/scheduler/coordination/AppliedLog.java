package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.LogFormat;
import java.util.List;

/// This node's position in the committed log. The thread that applies the log writes it, and the
/// dispatcher reads it.
///
/// The position advances before the entries are applied, so it always covers every row that the
/// dispatcher has read from the store. A leader applies its own grant before it starts a call, so
/// the index and the log format are up to date by then, even after a restart.
public final class AppliedLog {
  private volatile long index;
  private volatile int format = LogFormat.FIRST;

  /// The first index that is known to have the current format.
  private volatile long formatSince;

  /// Notes committed entries that are about to be applied.
  public void advance(List<LogEntry> entries) {
    for (LogEntry entry : entries) {
      // Entries without commands, such as those of elections, have no format of their own.
      if (!entry.commands().isEmpty() && entry.format() != format) {
        formatSince = entry.position().index();
        format = entry.format();
      }
    }
    index = entries.getLast().position().index();
  }

  public long index() {
    return index;
  }

  /// Returns whether every command that is submitted from now on will be logged in a format that
  /// has `feature`.
  public boolean has(LogFeature feature) {
    return feature.isIn(Math.max(format, LogFormat.OLDEST_WRITTEN));
  }

  /// Returns whether all repeated polls from this log index on have been counted.
  public boolean countsPollsSince(long first) {
    return LogFeature.COUNTED_POLLS.isIn(format) && formatSince <= first;
  }

  /// Returns whether a command has been applied since this node started.
  public boolean knowsFormat() {
    return format != LogFormat.FIRST;
  }
}
