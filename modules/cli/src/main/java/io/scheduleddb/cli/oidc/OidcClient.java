package io.scheduleddb.cli.oidc;

import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// The CLI's registration at an identity provider.
///
/// @param issuer the provider's issuer URL, as it appears in tokens
/// @param clientId the CLI's client ID at the provider
/// @param clientSecret empty unless the provider requires a secret from every client, as Google
///   does
/// @param scope the space-separated scopes that a sign-in requests
public record OidcClient(String issuer, String clientId, String clientSecret, String scope) {
  /// The scopes to request if the server doesn't specify any.
  private static final String DEFAULT_SCOPE = "openid profile email";

  public OidcClient {
    scope = scope.isEmpty() ? DEFAULT_SCOPE : scope;
  }

  /// Reads the `identity_provider` of a session, or an entry of the token file. Returns null if the
  /// issuer or the client ID is missing.
  public static @Nullable OidcClient of(JsonObject object) {
    String issuer = JsonFields.text(object, "issuer");
    String clientId =
        JsonFields.text(
            object, object.containsKey("cli_client_id") ? "cli_client_id" : "client_id");
    return issuer.isEmpty() || clientId.isEmpty()
        ? null
        : new OidcClient(
            issuer,
            clientId,
            JsonFields.text(object, "cli_client_secret"),
            JsonFields.text(object, "scope"));
  }

  @Override
  public String toString() {
    return "OidcClient[" + issuer + ", " + clientId + "]";
  }
}
