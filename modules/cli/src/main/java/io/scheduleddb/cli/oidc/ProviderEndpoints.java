package io.scheduleddb.cli.oidc;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/// An identity provider's metadata (OpenID Connect Discovery 1.0).
///
/// @param tokens the token endpoint
/// @param deviceAuthorization the device authorization endpoint, or null if there is none
/// @param revocation the revocation endpoint, or null if there is none
/// @param proofKeys whether the provider supports PKCE with SHA-256
record ProviderEndpoints(
    URI tokens, @Nullable URI deviceAuthorization, @Nullable URI revocation, boolean proofKeys) {

  /// @throws CliException if the document is not from `issuer`, the issuer that the server trusts,
  ///   or has no token endpoint
  static ProviderEndpoints of(JsonObject document, String issuer) {
    String reported = JsonFields.text(document, "issuer");
    URI tokens = uri(document, "token_endpoint");
    if (!reported.equals(issuer) || tokens == null) {
      throw new CliException(
          CliException.REFUSED,
          "the server's issuer is %s, but the provider reports \"%s\"; they must match"
              .formatted(issuer, reported));
    }
    return new ProviderEndpoints(
        tokens,
        uri(document, "device_authorization_endpoint"),
        uri(document, "revocation_endpoint"),
        JsonFields.list(document, "code_challenge_methods_supported").contains("S256"));
  }

  private static @Nullable URI uri(JsonObject document, String name) {
    String text = JsonFields.text(document, name);
    return text.isEmpty() ? null : ProviderConnection.address(text);
  }
}
