package io.scheduleddb.scheduler.config;

import io.scheduleddb.api.audit.AuditMode;

/// Whether the audit log may summarize requests once it exceeds its share of the volume.
public enum AuditSummaries {
  /// The same as [#ALL].
  AUTO,
  /// The same as [#ALL].
  ON,
  /// Creates with generated IDs.
  ALL,
  /// Like [#ALL], and also events and the replacements of jobs.
  EXTENDED,
  OFF;

  /// Returns the mode that this setting asks for.
  public AuditMode mode(boolean isLogLarge) {
    return switch (this) {
      case OFF -> AuditMode.DETAILED;
      case AUTO, ON, ALL ->
          isLogLarge ? AuditMode.ALL_SUMMARIES : AuditMode.ALL_SUMMARIES_NEAR_QUOTA;
      case EXTENDED ->
          isLogLarge ? AuditMode.EXTENDED_SUMMARIES : AuditMode.EXTENDED_SUMMARIES_NEAR_QUOTA;
    };
  }
}
