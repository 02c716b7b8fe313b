package io.scheduleddb.identity;

import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// The settings for an OpenID Connect provider.
///
/// @param issuer the issuer URL, which is also the base of the discovery document
/// @param clientId this cluster's client ID
/// @param clientSecret null for a public client
/// @param audiences the accepted audiences; a token must have one of them
/// @param rolesClaim the claim that lists roles or groups, such as `realm_access.roles`
/// @param roles the role definitions, read on each request
/// @param tls the trust for connections to the provider; null for the platform's
public record OidcOptions(
    String issuer,
    String clientId,
    @Nullable Supplier<String> clientSecret,
    Set<String> audiences,
    String rolesClaim,
    Supplier<Roles> roles,
    @Nullable SSLContext tls) {
  public OidcOptions {
    audiences = Set.copyOf(audiences);
  }
}
