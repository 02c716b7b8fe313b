package io.scheduleddb.identity;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The provider's endpoints, from OpenID Connect Discovery. Issuers that don't offer user sign-in,
/// such as Kubernetes and GitHub Actions, list only their keys.
///
/// @param authenticationMethods how the token endpoint accepts client secrets; empty if not listed
record ProviderMetadata(
    URI keys,
    @Nullable URI authorization,
    @Nullable URI token,
    List<String> authenticationMethods) {

  /// Fetches and validates the discovery document.
  static ProviderMetadata discover(ProviderClient client, String issuer) throws IOException {
    String root = issuer.endsWith("/") ? issuer.substring(0, issuer.length() - 1) : issuer;
    URI address = URI.create(root + "/.well-known/openid-configuration");
    JsonObject document = client.get(address, null).json();
    String reported = document.getString("issuer", "");
    if (!reported.equals(issuer)) {
      throw new IOException(
          "%s names the issuer %s, but this node expects %s"
              .formatted(address, Claims.quoted(reported), Claims.quoted(issuer)));
    }
    URI keys = url(document.getString("jwks_uri", ""));
    if (keys == null) {
      throw new IOException(address + " has no valid jwks_uri");
    }
    return new ProviderMetadata(
        keys,
        url(document.getString("authorization_endpoint", "")),
        url(document.getString("token_endpoint", "")),
        document.get("token_endpoint_auth_methods_supported") instanceof JsonArray methods
            ? methods.stream()
                .filter(JsonString.class::isInstance)
                .map(method -> ((JsonString) method).getString())
                .toList()
            : List.of());
  }

  /// Parses an HTTP or HTTPS URL, or returns null if `text` isn't one.
  static @Nullable URI url(String text) {
    try {
      URI url = new URI(text);
      return url.getHost() != null && String.valueOf(url.getScheme()).matches("(?i)https?")
          ? url
          : null;
    } catch (URISyntaxException e) {
      return null;
    }
  }
}
