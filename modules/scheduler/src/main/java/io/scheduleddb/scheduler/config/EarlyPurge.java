package io.scheduleddb.scheduler.config;

/// Whether successful history is purged before its retention ends when space runs short.
public enum EarlyPurge {
  /// On in a new cluster, off in one that stored jobs under release 1.0 or earlier.
  AUTO,
  ON,
  OFF
}
