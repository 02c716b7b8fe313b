package io.scheduleddb.scheduler.config;

import io.scheduleddb.api.audit.AuditMode;
import io.scheduleddb.api.store.AuditStore.FirstRelease;

/// Whether the audit log may summarize requests once it exceeds its share of the volume.
public enum AuditSummaries {
  /// Like [#ON], unless the cluster stored jobs while it ran release 1.1 or earlier.
  AUTO,
  /// Like [#ALL], but only for one-time worker jobs if the cluster stored jobs while it ran release
  /// 1.2 or earlier.
  ON,
  ALL,
  /// Like [#ALL], and also events and the replacements of jobs.
  EXTENDED,
  OFF;

  /// Returns the mode that this setting asks for.
  public AuditMode mode(FirstRelease cluster, boolean isLogLarge) {
    return switch (this) {
      case OFF -> AuditMode.DETAILED;
      case AUTO ->
          cluster == FirstRelease.BEFORE_1_2 ? AuditMode.DETAILED : ON.mode(cluster, isLogLarge);
      case ON -> AuditMode.of(cluster == FirstRelease.SINCE_1_3, isLogLarge);
      case ALL -> AuditMode.of(true, isLogLarge);
      case EXTENDED ->
          isLogLarge ? AuditMode.EXTENDED_SUMMARIES : AuditMode.EXTENDED_SUMMARIES_NEAR_QUOTA;
    };
  }
}
