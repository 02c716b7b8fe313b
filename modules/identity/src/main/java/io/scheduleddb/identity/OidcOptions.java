package io.scheduleddb.identity;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The settings for the OpenID Connect provider that signs users in.
///
/// @param issuer the issuer URL, which is also the base of the discovery document
/// @param dashboard the dashboard's registration at the provider
/// @param cli the CLI's registration. Its secret, if it has one, isn't confidential: the server
///   sends it to any client that requests it
/// @param authentication how the dashboard's secret is sent
/// @param scopes the OAuth scopes that a sign-in requests
/// @param audiences the accepted audiences; a token must have one of them
/// @param rolesClaim the claim that lists roles or groups, such as `realm_access.roles`
public record OidcOptions(
    String issuer,
    Client dashboard,
    Client cli,
    ClientAuthentication authentication,
    List<String> scopes,
    Set<String> audiences,
    String rolesClaim) {
  public OidcOptions {
    scopes = List.copyOf(scopes);
    audiences = Set.copyOf(audiences);
  }

  /// A registration at the provider.
  ///
  /// @param secret null for a public client
  public record Client(String id, @Nullable Supplier<String> secret) {}

  /// How a client secret is sent to the token endpoint (RFC 6749, section 2.3.1).
  public enum ClientAuthentication {
    /// `BASIC`, unless the provider lists only `POST`.
    AUTO,
    /// In the `Authorization` header.
    BASIC,
    /// In the form.
    POST
  }
}
