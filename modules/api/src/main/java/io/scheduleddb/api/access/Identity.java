package io.scheduleddb.api.access;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/// A user or service authenticated by an identity provider.
///
/// @param name the display name
/// @param scopes the granted permissions; may be empty
/// @param binding the jobs that it can access
public record Identity(String name, Set<Scope> scopes, KeyBinding binding) {
  public Identity {
    scopes = scopes.isEmpty() ? Set.of() : Collections.unmodifiableSet(EnumSet.copyOf(scopes));
  }
}
