package io.scheduleddb.api.namespace;

import io.scheduleddb.api.NamespaceName;
import java.time.Instant;

/// A namespace and its settings.
///
/// @param deleting whether the namespace and its content are being deleted
public record Namespace(
    NamespaceName name, Quota quota, boolean deleting, Instant createdAt, Instant updatedAt) {

  /// Returns a copy with a different quota.
  public Namespace with(Quota quota, Instant now) {
    return new Namespace(name, quota, deleting, createdAt, now);
  }

  /// Returns a copy that is marked for deletion.
  public Namespace deleted(Instant now) {
    return new Namespace(name, quota, true, createdAt, now);
  }
}
