package io.scheduleddb.identity;

import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import java.net.URI;

/// The provider's endpoints, from OpenID Connect Discovery.
record ProviderMetadata(URI keys, URI authorization, URI token) {

  /// Fetches and validates the discovery document.
  static ProviderMetadata discover(ProviderClient client, String issuer) {
    String root = issuer.endsWith("/") ? issuer.substring(0, issuer.length() - 1) : issuer;
    URI address = URI.create(root + "/.well-known/openid-configuration");
    JsonObject document = client.get(address);
    try {
      if (!document.getString("issuer").equals(issuer)) {
        throw ProviderClient.unavailable(
            address, "its issuer is " + document.getString("issuer") + ", not " + issuer);
      }
      return new ProviderMetadata(
          URI.create(document.getString("jwks_uri")),
          URI.create(document.getString("authorization_endpoint")),
          URI.create(document.getString("token_endpoint")));
    } catch (JsonException | NullPointerException | IllegalArgumentException e) {
      throw ProviderClient.unavailable(address, "its discovery document lacks a required endpoint");
    }
  }
}
