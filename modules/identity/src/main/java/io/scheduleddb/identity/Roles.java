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
/// @param hasImplicitAdmin whether the claim value `admin` makes a cluster administrator although
///   no configured role says so
public record Roles(List<Role> all, boolean hasImplicitAdmin) {
  private static final List<Role> STANDARD_ROLES =
      Arrays.stream(StandardRole.values()).map(Role::of).toList();

  /// The standard roles alone.
  public static final Roles STANDARD = with(List.of());

  public Roles {
    all = List.copyOf(all);
  }

  /// Puts `own` before the standard roles. A role with a standard role's name replaces it. If `own`
  /// has a role for the cluster's administrators, no claim value grants the standard role `admin`
  /// any more. Otherwise, an unrelated group that happens to be named "admin" would grant full
  /// access.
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
