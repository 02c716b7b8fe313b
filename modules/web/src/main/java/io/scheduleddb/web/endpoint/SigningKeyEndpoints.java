package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Publishes the public keys with which receivers verify call signatures and tokens.
///
/// @param keys supplies each key as the members of a JSON Web Key (RFC 7517)
/// @param issuer the issuer of tokens; null if this node issues none
public record SigningKeyEndpoints(
    Supplier<List<Map<String, String>>> keys, @Nullable String issuer) {

  private static final List<String> CLAIMS =
      List.of("iss", "sub", "aud", "iat", "exp", "jti", "namespace", "queue");

  /// `GET /signing-keys`: a JSON Web Key Set.
  public ApiResponse list(ApiRequest exchange) {
    boolean onlyTokenKeys = exchange.query().bool("tokens");
    JsonBuffer out = new JsonBuffer().open('{').name("keys").open('[');
    for (Map<String, String> key : onlyTokenKeys ? tokenKeys(keys.get()) : keys.get()) {
      out.open('{');
      new TreeMap<>(key).forEach((name, value) -> out.name(name).text(value));
      out.close('}');
    }
    return ApiResponse.ok(out.close(']').close('}'));
  }

  /// Returns the discovery document that OpenID Connect libraries request first.
  public ApiResponse configuration(ApiRequest exchange) {
    if (issuer == null) {
      throw new ProblemException(
          Problem.Kind.NOT_FOUND, "this node issues no tokens because PUBLIC_URL is not set");
    }
    JsonBuffer out = new JsonBuffer().open('{').name("issuer").text(issuer);
    List<Map<String, String>> all = keys.get();
    List<Map<String, String>> tokenKeys = tokenKeys(all);
    // Some verifiers reject a whole set if they don't support one of its keys.
    out.name("jwks_uri")
        .text(issuer + "/signing-keys" + (tokenKeys.equals(all) ? "" : "?tokens=true"));
    out.name("claims_supported").open('[');
    CLAIMS.forEach(out::text);
    out.close(']');
    out.name("response_types_supported").open('[').text("id_token").close(']');
    out.name("subject_types_supported").open('[').text("public").close(']');
    out.name("id_token_signing_alg_values_supported").open('[');
    tokenKeys.stream().map(key -> key.get("alg")).distinct().forEach(out::text);
    return ApiResponse.ok(out.close(']').close('}'));
  }

  /// Returns the keys that can sign tokens: the RSA keys, or all keys if there is no RSA key.
  private static List<Map<String, String>> tokenKeys(List<Map<String, String>> all) {
    List<Map<String, String>> rsa =
        all.stream().filter(key -> "RSA".equals(key.get("kty"))).toList();
    return rsa.isEmpty() ? all : rsa;
  }
}
