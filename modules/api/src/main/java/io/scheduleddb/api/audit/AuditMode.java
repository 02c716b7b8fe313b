package io.scheduleddb.api.audit;

/// Which creates with generated IDs, and which other requests, the audit log records as summaries.
public enum AuditMode {
  /// None, because summaries are disabled.
  DETAILED,
  /// Those of one-time worker jobs, in a namespace that has used half of its quota for request
  /// records.
  SUMMARIES_NEAR_QUOTA,
  /// Those of one-time worker jobs, because the audit log exceeds its share of the volume.
  SUMMARIES,
  /// Like [#SUMMARIES_NEAR_QUOTA], for all jobs, including children and those of the outbox.
  ALL_SUMMARIES_NEAR_QUOTA,
  /// Like [#SUMMARIES], for all jobs.
  ALL_SUMMARIES,
  /// Like [#ALL_SUMMARIES_NEAR_QUOTA], and also events and the replacements of jobs.
  EXTENDED_SUMMARIES_NEAR_QUOTA,
  /// Like [#ALL_SUMMARIES], and also events and the replacements of jobs.
  EXTENDED_SUMMARIES;

  /// Returns the mode of a cluster in which summaries are enabled.
  public static AuditMode of(boolean coversAllJobs, boolean isLogLarge) {
    if (coversAllJobs) {
      return isLogLarge ? ALL_SUMMARIES : ALL_SUMMARIES_NEAR_QUOTA;
    }
    return isLogLarge ? SUMMARIES : SUMMARIES_NEAR_QUOTA;
  }

  public boolean coversAllJobs() {
    return this == ALL_SUMMARIES_NEAR_QUOTA || this == ALL_SUMMARIES || isExtended();
  }

  public boolean isExtended() {
    return this == EXTENDED_SUMMARIES_NEAR_QUOTA || this == EXTENDED_SUMMARIES;
  }
}
