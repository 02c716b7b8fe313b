package io.scheduleddb.identity;

import io.scheduleddb.api.access.StandardRole;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The configured roles in order of precedence, followed by the standard roles.
public record Roles(List<Role> all) {
  private static final List<Role> STANDARD_ROLES =
      Arrays.stream(StandardRole.values()).map(Role::of).toList();

  /// The standard roles alone.
  public static final Roles STANDARD = new Roles(STANDARD_ROLES);

  public Roles {
    all = List.copyOf(all);
  }

  /// Puts `own` before the standard roles. A role with a standard role's name replaces it.
  static Roles with(List<Role> own) {
    List<Role> all = new ArrayList<>(own);
    STANDARD_ROLES.stream()
        .filter(standard -> own.stream().noneMatch(role -> role.name().equals(standard.name())))
        .forEach(all::add);
    return new Roles(all);
  }

  /// Returns the first role that any of these claim values grants, or null if there is none.
  @Nullable Role of(Collection<String> named) {
    return all.stream()
        .filter(role -> !Collections.disjoint(role.members(), named))
        .findFirst()
        .orElse(null);
  }
}
