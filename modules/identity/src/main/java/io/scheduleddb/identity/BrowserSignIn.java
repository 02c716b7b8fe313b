package io.scheduleddb.identity;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.IdentityProvider.SignIn;
import io.scheduleddb.api.access.ProofKey;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Signs in browser users with the OpenID Connect authorization code flow and PKCE (RFC 7636).
record BrowserSignIn(OidcOptions options, IssuerCache provider) {
  /// Starts a sign-in. The browser stores the PKCE verifier. The verifier's hash is also used as
  /// the `state` parameter, which proves that the same browser starts and completes the sign-in.
  SignIn begin(URI redirectUri) {
    ProofKey key = ProofKey.random();
    Map<String, String> query = new LinkedHashMap<>();
    query.put("response_type", "code");
    query.put("client_id", options.dashboard().id());
    query.put("redirect_uri", redirectUri.toString());
    query.put("scope", String.join(" ", options.scopes()));
    query.put("state", key.challenge());
    query.put("code_challenge", key.challenge());
    query.put("code_challenge_method", "S256");
    URI page = required(metadata().authorization(), "authorization_endpoint");
    String separator = page.getRawQuery() == null ? "?" : "&";
    return new SignIn(URI.create(page + separator + ProviderClient.encoded(query)), key.verifier());
  }

  /// Exchanges `code` for an ID token, which the caller must still verify.
  String end(URI redirectUri, String verifier, String state, String code) {
    if (!new ProofKey(verifier).challenge().equals(state)) {
      throw new ProblemException(
          Problem.Kind.UNAUTHORIZED, "the sign-in was not started in this browser, or has expired");
    }
    Map<String, String> form = new LinkedHashMap<>();
    form.put("grant_type", "authorization_code");
    form.put("code", code);
    form.put("redirect_uri", redirectUri.toString());
    form.put("code_verifier", verifier);
    try {
      return idToken(post(form));
    } catch (IOException e) {
      throw ProviderClient.unavailable(String.valueOf(e.getMessage()));
    }
  }

  /// Posts `form` to the token endpoint. The client's credentials go in either the `Authorization`
  /// header or the form, because Okta rejects a request that has both.
  private ProviderClient.Response post(Map<String, String> form) throws IOException {
    ProviderMetadata metadata = metadata();
    URI endpoint = required(metadata.token(), "token_endpoint");
    String id = options.dashboard().id();
    Supplier<String> secret = options.dashboard().secret();
    if (secret != null && usesBasic(metadata.authenticationMethods())) {
      // RFC 6749 requires each part to be form-encoded.
      String pair = ProviderClient.encoded(id) + ":" + ProviderClient.encoded(secret.get());
      byte[] bytes = pair.getBytes(StandardCharsets.UTF_8);
      return provider
          .client()
          .post(endpoint, form, "Basic " + Base64.getEncoder().encodeToString(bytes));
    }
    form.put("client_id", id);
    if (secret != null) {
      form.put("client_secret", secret.get());
    }
    return provider.client().post(endpoint, form, null);
  }

  private boolean usesBasic(List<String> supported) {
    return switch (options.authentication()) {
      case BASIC -> true;
      case POST -> false;
      case AUTO ->
          supported.contains("client_secret_basic") || !supported.contains("client_secret_post");
    };
  }

  private static String idToken(ProviderClient.Response response) throws IOException {
    if (response.status() >= 500) {
      throw new IOException(response.address() + " returned status " + response.status());
    }
    JsonObject body = response.json();
    if (response.status() != 200) {
      // Okta reports an unknown client in its own format.
      String error = body.getString("error", body.getString("errorSummary", "no reason"));
      throw new ProblemException(
          Problem.Kind.UNAUTHORIZED,
          "the identity provider rejected the request: "
              + body.getString("error_description", error));
    }
    String token = body.getString("id_token", "");
    if (token.isEmpty()) {
      throw new ProblemException(
          Problem.Kind.UNAUTHORIZED,
          "the identity provider returned no ID token; allow the openid scope for the client");
    }
    return token;
  }

  private ProviderMetadata metadata() {
    return Objects.requireNonNull(provider.get().metadata());
  }

  private URI required(@Nullable URI endpoint, String name) {
    if (endpoint == null) {
      throw new ProblemException(
          Problem.Kind.NOT_FOUND,
          "%s doesn't sign users in: its discovery document has no %s"
              .formatted(options.issuer(), name));
    }
    return endpoint;
  }
}
