package io.scheduleddb.api.audit;

/// Which creates of worker jobs with generated IDs the audit log records as summaries.
public enum AuditMode {
  /// None, because summaries are disabled.
  DETAILED,
  /// Those of a namespace that has used half of its quota for request records.
  SUMMARIES_NEAR_QUOTA,
  /// All, because the audit log exceeds its share of the volume.
  SUMMARIES
}
