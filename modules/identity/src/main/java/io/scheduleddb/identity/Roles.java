package io.scheduleddb.identity;

import io.scheduleddb.api.access.StandardRole;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The configured roles in order of precedence, followed by the standard roles.
///
/// @param hasImplicitAdmin whether a user with the claim value `admin` becomes a cluster
///   administrator through the standard role, without any configured role granting that
public record Roles(List<Role> all, boolean hasImplicitAdmin) {
  private static final List<Role> STANDARD_ROLES =
      Arrays.stream(StandardRole.values()).map(Role::of).toList();

  /// The standard roles alone.
  public static final Roles STANDARD = with(List.of());

  public Roles {
    all = List.copyOf(all);
  }

  /// Puts the configured roles, `own`, before the standard roles. A configured role replaces a
  /// standard role of the same name. If `own` defines a role for the cluster's administrators, the
  /// claim value `admin` no longer grants the standard role `admin`. That keeps an unrelated group
  /// that happens to be named "admin" from getting full access.
  static Roles with(List<Role> own) {
    List<Role> all = new ArrayList<>(own);
    boolean hasAdministrators =
        own.stream().anyMatch(role -> role.isClusterAdmin() && !role.members().isEmpty());
    STANDARD_ROLES.stream()
        .filter(standard -> own.stream().noneMatch(role -> role.name().equals(standard.name())))
        .map(standard ->
            hasAdministrators && standard.isClusterAdmin() ? standard.withoutMembers() : standard)
        .forEach(all::add);
    boolean replacesAdmin =
        own.stream().anyMatch(role -> role.name().equals(StandardRole.ADMIN.text()));
    return new Roles(all, !hasAdministrators && !replacesAdmin);
  }

  /// Returns the role with this name, or null if there is none.
  @Nullable Role named(String name) {
    return all.stream().filter(role -> role.name().equals(name)).findFirst().orElse(null);
  }

  /// Returns the first role that any of these claim values grants, or null if there is none.
  @Nullable Role of(Collection<String> named) {
    return all.stream()
        .filter(role -> !Collections.disjoint(role.members(), named))
        .findFirst()
        .orElse(null);
  }
}
