package io.scheduleddb.cli.oidc;

import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// The CLI's registration at an identity provider.
///
/// @param issuer the provider's issuer URL, as it appears in tokens
/// @param clientId the CLI's client ID at the provider
public record OidcClient(String issuer, String clientId) {
  private static final String ISSUER = "issuer";
  private static final String CLIENT_ID = "client_id";

  /// Reads `issuer` and `client_id` from an object. Returns null if either is missing.
  public static @Nullable OidcClient of(JsonObject object) {
    String issuer = JsonFields.text(object, ISSUER);
    String clientId = JsonFields.text(object, CLIENT_ID);
    return issuer.isEmpty() || clientId.isEmpty() ? null : new OidcClient(issuer, clientId);
  }
}
