package io.scheduleddb.cli.oidc;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/// An identity provider's metadata (OpenID Connect Discovery 1.0).
///
/// @param tokens the token endpoint
/// @param authorization the authorization endpoint, or null if there is none
/// @param deviceAuthorization the device authorization endpoint, or null if there is none
/// @param revocation the revocation endpoint, or null if there is none
/// @param proofKeys whether the provider supports PKCE with SHA-256
/// @param offlineAccess false if the provider lists its scopes without `offline_access`
record ProviderEndpoints(
    URI tokens,
    @Nullable URI authorization,
    @Nullable URI deviceAuthorization,
    @Nullable URI revocation,
    boolean proofKeys,
    boolean offlineAccess) {

  /// @throws CliException if the document is not from `issuer`, the issuer that the server trusts,
  ///   or has no token endpoint
  static ProviderEndpoints of(JsonObject document, String issuer) {
    String reported = JsonFields.text(document, "issuer");
    URI tokens = uri(document, "token_endpoint");
    if (!reported.equals(issuer)) {
      throw new CliException(
          CliException.REFUSED,
          "the server's issuer is %s, but the provider reports \"%s\"; they must match"
              .formatted(issuer, reported));
    }
    if (tokens == null) {
      throw new CliException(
          CliException.REFUSED, issuer + " doesn't sign users in: it has no token endpoint");
    }
    return new ProviderEndpoints(
        tokens,
        uri(document, "authorization_endpoint"),
        uri(document, "device_authorization_endpoint"),
        uri(document, "revocation_endpoint"),
        JsonFields.list(document, "code_challenge_methods_supported").contains("S256"),
        !document.containsKey("scopes_supported")
            || JsonFields.list(document, "scopes_supported").contains("offline_access"));
  }

  private static @Nullable URI uri(JsonObject document, String name) {
    String text = JsonFields.text(document, name);
    return text.isEmpty() ? null : ProviderConnection.address(text);
  }
}
