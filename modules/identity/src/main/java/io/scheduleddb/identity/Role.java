package io.scheduleddb.identity;

import io.scheduleddb.api.access.Identity;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.access.StandardRole;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/// A named set of permissions.
///
/// @param members the values of the roles claim that grant this role
/// @param binding the jobs that the role gives access to
public record Role(String name, Set<String> members, Set<Scope> scopes, KeyBinding binding) {
  public Role {
    members = Set.copyOf(members);
    scopes = Collections.unmodifiableSet(EnumSet.copyOf(scopes));
  }

  /// Returns a standard role. It covers all jobs, and is granted to users whose roles claim
  /// contains the role's name.
  static Role of(StandardRole role) {
    return new Role(role.text(), Set.of(role.text()), role.scopes(), KeyBinding.NONE);
  }

  /// Returns whether the role administers the whole cluster.
  boolean isClusterAdmin() {
    return scopes.contains(Scope.ADMIN) && !binding.isBound() && !binding.isOfSomeNamespaces();
  }

  Role withoutMembers() {
    return new Role(name, Set.of(), scopes, binding);
  }

  Identity grantedTo(String holder) {
    return new Identity(holder, scopes, binding, null);
  }
}
