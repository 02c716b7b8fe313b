package io.scheduleddb.api.log;

import java.time.Instant;
import java.util.List;

/// A log entry, which holds commands that were proposed together.
///
/// @param position its term and index
/// @param time when the leader appended it, in whole milliseconds; never earlier than the previous
///   entry
/// @param commands empty if the entry only advances the position (elections, configuration changes)
/// @param format its [LogFormat], which determines the effect of its commands
public record LogEntry(LogPosition position, Instant time, List<Command> commands, int format) {
  public LogEntry {
    commands = List.copyOf(commands);
  }

  /// Creates an entry in the newest format.
  public LogEntry(LogPosition position, Instant time, List<Command> commands) {
    this(position, time, commands, LogFormat.NEWEST);
  }
}
