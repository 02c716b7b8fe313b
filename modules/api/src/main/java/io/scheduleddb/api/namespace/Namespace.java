package io.scheduleddb.api.namespace;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobNotices;
import java.time.Instant;

/// A namespace and its settings.
///
/// @param deleting whether the namespace and its content are being deleted
/// @param notices the notification rules for jobs that neither have their own rules nor inherit any
///   from a queue
public record Namespace(
    NamespaceName name,
    Quota quota,
    boolean deleting,
    Instant createdAt,
    Instant updatedAt,
    JobNotices notices) {

  /// Returns a copy with different settings.
  public Namespace with(Quota quota, JobNotices notices, Instant now) {
    return new Namespace(name, quota, deleting, createdAt, now, notices);
  }

  /// Returns a copy that is marked for deletion.
  public Namespace deleted(Instant now) {
    return new Namespace(name, quota, true, createdAt, now, notices);
  }
}
