package io.scheduleddb.web.access;

import io.scheduleddb.api.access.Scope;
import org.jspecify.annotations.Nullable;

/// The permission that an endpoint requires.
public enum Permission {
  /// No permission, as for health checks and the node's identity.
  NONE(null),
  /// Reading metrics. Enforced only if `METRICS_AUTH` is enabled.
  METRICS(Scope.READ),
  READ(Scope.READ),
  /// Listing the namespaces that the caller can access. The caller needs no access to the request's
  /// namespace.
  NAMESPACES(Scope.READ),
  /// Reading data that spans all jobs of all namespaces.
  OVERVIEW(Scope.READ),
  WRITE(Scope.WRITE),
  TRIGGER(Scope.TRIGGER),
  WORK(Scope.WORK),
  /// Requires an admin key, even if API keys are otherwise optional.
  ADMIN(Scope.ADMIN),
  /// Managing API keys. Like [#ADMIN], but a namespace's admin key suffices in that namespace.
  KEYS(Scope.ADMIN),
  /// Requires the cluster token or an unrestricted admin key.
  CLUSTER(Scope.ADMIN),
  /// Like [#CLUSTER], and also requires a client certificate if nodes use mutual TLS.
  NODE(Scope.ADMIN);

  private final @Nullable Scope scope;

  Permission(@Nullable Scope scope) {
    this.scope = scope;
  }

  /// Returns the scope that a key must have, or null if it needs none.
  public @Nullable Scope scope() {
    return scope;
  }

  /// Returns whether the permission is denied to keys that are restricted to some jobs.
  public boolean concernsAll() {
    return this == METRICS || this == OVERVIEW || this == ADMIN || this == CLUSTER || this == NODE;
  }
}
