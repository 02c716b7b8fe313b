package io.scheduleddb.api.access;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/// A named set of scopes that are commonly granted together.
public enum StandardRole {
  /// Administers the cluster or a namespace.
  ADMIN(Scope.ADMIN),
  /// Creates and changes jobs.
  EDITOR(Scope.READ, Scope.WRITE, Scope.TRIGGER),
  /// Monitors jobs and redelivers failed executions.
  OPERATOR(Scope.READ, Scope.TRIGGER),
  /// Has read-only access.
  VIEWER(Scope.READ);

  private final Set<Scope> scopes;

  StandardRole(Scope first, Scope... others) {
    this.scopes = Collections.unmodifiableSet(EnumSet.of(first, others));
  }

  public Set<Scope> scopes() {
    return scopes;
  }

  /// Returns the name used in the API.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
