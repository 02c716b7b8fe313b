package io.scheduleddb.identity;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.IdentityProvider.SignIn;
import io.scheduleddb.api.access.ProofKey;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Signs in browser users with the OpenID Connect authorization code flow and PKCE (RFC 7636).
///
/// @param provider supplies the provider's discovery metadata
record BrowserSignIn(
    OidcOptions options, ProviderClient client, Supplier<ProviderMetadata> provider) {

  /// Starts a sign-in. The browser stores the PKCE verifier, and its hash doubles as `state`, which
  /// proves that the same browser returns.
  SignIn begin(URI redirectUri) {
    ProofKey key = ProofKey.random();
    Map<String, String> query = new LinkedHashMap<>();
    query.put("response_type", "code");
    query.put("client_id", options.clientId());
    query.put("redirect_uri", redirectUri.toString());
    query.put("scope", "openid profile email");
    query.put("state", key.challenge());
    query.put("code_challenge", key.challenge());
    query.put("code_challenge_method", "S256");
    URI page = provider.get().authorization();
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
    form.put("client_id", options.clientId());
    form.put("code_verifier", verifier);
    return client.post(provider.get().token(), form, secret()).getString("id_token", "");
  }

  /// Returns the client credentials, each part form-encoded as RFC 6749 requires.
  private @Nullable String secret() {
    Supplier<String> secret = options.clientSecret();
    return secret == null
        ? null
        : ProviderClient.encoded(options.clientId()) + ":" + ProviderClient.encoded(secret.get());
  }
}
