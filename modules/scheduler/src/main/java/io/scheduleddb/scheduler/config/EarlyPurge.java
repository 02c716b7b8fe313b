package io.scheduleddb.scheduler.config;

/// Whether the history of successful executions is purged before its retention period ends when
/// disk space runs low.
public enum EarlyPurge {
  /// On in a new cluster, off in one that stored jobs under release 1.0 or earlier.
  AUTO,
  ON,
  OFF
}
