package io.scheduleddb.api.namespace;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobNotifications;
import java.time.Instant;

/// A namespace and its settings.
///
/// @param deleting whether the namespace and its content are being deleted
/// @param notifications the notification rules for jobs that neither have their own rules nor
///   inherit any from a queue
public record Namespace(
    NamespaceName name,
    Quota quota,
    boolean deleting,
    Instant createdAt,
    Instant updatedAt,
    JobNotifications notifications) {

  /// Returns a copy with different settings.
  public Namespace with(Quota quota, JobNotifications notifications, Instant now) {
    return new Namespace(name, quota, deleting, createdAt, now, notifications);
  }

  /// Returns a copy that is marked for deletion.
  public Namespace deleted(Instant now) {
    return new Namespace(name, quota, true, createdAt, now, notifications);
  }
}
