package io.scheduleddb.scheduler.config;

/// Whether the audit log may summarize creates once it exceeds its share of the volume.
public enum AuditSummaries {
  /// On for a new cluster. Off for a cluster that stored jobs while it ran release 1.1 or earlier.
  AUTO,
  ON,
  OFF
}
