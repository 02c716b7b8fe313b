package io.scheduleddb.identity;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The issuers whose tokens are accepted, and the roles that they can grant.
///
/// @param users the provider that signs users in, or null if there is none
/// @param machines supplies the issuers that give tokens to programs; called on each request
/// @param roles the role definitions, read on each request
public record IdentityOptions(
    @Nullable OidcOptions users,
    Supplier<List<MachineIssuer>> machines,
    Supplier<Roles> roles,
    ProviderNetwork network) {

  /// Returns whether custom roles are configured and yet the claim value `admin` still gives users
  /// the built-in `admin` role, which the operator may have overlooked.
  public boolean hasOverlookedAdmin() {
    Roles current = roles.get();
    return users != null && current.hasImplicitAdmin() && !current.equals(Roles.STANDARD);
  }
}
