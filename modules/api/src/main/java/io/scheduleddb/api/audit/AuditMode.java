package io.scheduleddb.api.audit;

/// Whose creates of worker jobs with generated IDs the audit log records as summaries.
public enum AuditMode {
  /// Nobody's, because summaries are disabled.
  DETAILED,
  /// Those of a namespace that has used half of its quota for request records.
  SUMMARIES_NEAR_QUOTA,
  /// Everybody's, because the audit log exceeds its share of the volume.
  SUMMARIES
}
