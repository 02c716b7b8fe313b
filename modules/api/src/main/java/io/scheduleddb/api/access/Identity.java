package io.scheduleddb.api.access;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A user or service authenticated by an identity provider.
///
/// @param name the display name
/// @param scopes the granted permissions; may be empty
/// @param binding the jobs that it can access
/// @param noRoleReason why the token grants no role; null if it grants one
public record Identity(
    String name, Set<Scope> scopes, KeyBinding binding, @Nullable String noRoleReason) {
  public Identity {
    scopes = scopes.isEmpty() ? Set.of() : Collections.unmodifiableSet(EnumSet.copyOf(scopes));
  }
}
