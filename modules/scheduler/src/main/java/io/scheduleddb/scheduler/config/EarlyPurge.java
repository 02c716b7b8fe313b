package io.scheduleddb.scheduler.config;

/// Whether the history of successful executions is purged before its retention period ends when
/// disk space runs low.
public enum EarlyPurge {
  /// On for a new cluster. Off for a cluster that stored jobs while it ran release 1.0 or earlier.
  AUTO,
  ON,
  OFF
}
