package io.scheduleddb.identity;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The issuers whose tokens are accepted, and the roles that they can grant.
///
/// @param users the provider that signs users in, or null if there is none
/// @param machines the issuers of programs' tokens, read on each request
/// @param roles the role definitions, read on each request
public record IdentityOptions(
    @Nullable OidcOptions users,
    Supplier<List<MachineIssuer>> machines,
    Supplier<Roles> roles,
    ProviderNetwork network) {

  /// Returns whether roles are configured, but users can still get the built-in role `admin`.
  public boolean hasOverlookedAdmin() {
    Roles current = roles.get();
    return users != null && current.hasImplicitAdmin() && !current.equals(Roles.STANDARD);
  }
}
