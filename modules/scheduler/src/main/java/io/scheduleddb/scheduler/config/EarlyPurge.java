package io.scheduleddb.scheduler.config;

import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.store.AuditStore;
import io.scheduleddb.api.store.JobStore;
import java.util.Set;

/// Whether history is purged before its retention period ends when space runs short. An upgrade
/// never makes a cluster keep less, so the result depends on the release that stored its first job.
public enum EarlyPurge {
  /// Like [#ON], unless the cluster stored jobs while it ran release 1.0 or earlier.
  AUTO,
  /// Like [#ALL], but only successes if the cluster stored jobs while it ran release 1.2 or
  /// earlier.
  ON,
  ALL,
  OFF;

  /// What a cluster purges early.
  public enum Scope {
    NOTHING,
    SUCCESSES,
    ALL;

    /// Returns the statuses of the jobs that are purged to make room for new ones.
    public Set<JobStatus> statuses() {
      return switch (this) {
        case NOTHING -> Set.of();
        case SUCCESSES -> Set.of(JobStatus.COMPLETED);
        case ALL -> Set.of(JobStatus.COMPLETED, JobStatus.CANCELLED);
      };
    }
  }

  public Scope scope(JobStore.Reader store) {
    return switch (this) {
      case OFF -> Scope.NOTHING;
      case AUTO -> store.earlyPurge().isNewCluster() ? ON.scope(store) : Scope.NOTHING;
      case ON ->
          store.audit().settings().firstRelease() == AuditStore.FirstRelease.SINCE_1_3
              ? Scope.ALL
              : Scope.SUCCESSES;
      case ALL -> Scope.ALL;
    };
  }
}
