package io.scheduleddb.cli.oidc;

import io.scheduleddb.cli.connection.ServerResponse;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// The tokens that an identity provider issued to a user.
///
/// @param idToken identifies the user to a server
/// @param refreshToken obtains the next ID token; null if the provider issued none
/// @param issuedAt the time of issue, on the provider's clock
/// @param expiresAt the ID token's expiry, on the local clock, so that clock skew doesn't matter
public record TokenSet(
    OidcClient client,
    String idToken,
    @Nullable String refreshToken,
    Instant issuedAt,
    Instant expiresAt) {

  /// Reads a token response. It came directly from the provider, so verifying the signature is left
  /// to the server.
  ///
  /// @param now when the response arrived
  static TokenSet of(ServerResponse response, OidcClient client, Instant now) {
    String idToken = JsonFields.text(response.body(), "id_token");
    JsonObject claims = claims(idToken);
    // Some providers backdate their tokens to allow for servers with slow clocks.
    Instant issuedAt = Instant.ofEpochSecond(JsonFields.number(claims, "iat"));
    if (response.date() != null && response.date().isAfter(issuedAt)) {
      issuedAt = response.date();
    }
    Duration lifetime =
        Duration.between(issuedAt, Instant.ofEpochSecond(JsonFields.number(claims, "exp")));
    if (!lifetime.isPositive()) {
      throw new CliException(
          CliException.REFUSED,
          client.issuer() + " returned no ID token; allow the openid scope for the client");
    }
    String refreshToken = JsonFields.text(response.body(), "refresh_token");
    return new TokenSet(
        client,
        idToken,
        refreshToken.isEmpty() ? null : refreshToken,
        issuedAt,
        now.plus(lifetime));
  }

  /// Returns a token's claims, or an empty object if it is malformed.
  private static JsonObject claims(String token) {
    String[] parts = token.split("\\.", -1);
    try {
      byte[] claims = Base64.getUrlDecoder().decode(parts.length == 3 ? parts[1] : "");
      return JsonDocuments.JSON.createReader(new ByteArrayInputStream(claims)).readObject();
    } catch (IllegalArgumentException | JsonException e) {
      return JsonObject.EMPTY_JSON_OBJECT;
    }
  }

  /// Returns these tokens. If the provider issued no new refresh token, the refresh token of `old`
  /// remains valid and is kept.
  TokenSet after(TokenSet old) {
    return refreshToken != null
        ? this
        : new TokenSet(client, idToken, old.refreshToken, issuedAt, expiresAt);
  }

  /// Returns these tokens with the refresh token of `response`, if it has one.
  TokenSet withRefreshTokenOf(ServerResponse response) {
    String next = JsonFields.text(response.body(), "refresh_token");
    return next.isEmpty() ? this : new TokenSet(client, idToken, next, issuedAt, expiresAt);
  }

  /// Reads the stored form. Returns null if it is incomplete.
  static @Nullable TokenSet read(JsonObject stored) {
    OidcClient client = OidcClient.of(stored);
    Instant issuedAt = JsonFields.instant(stored, "issued_at");
    Instant expiresAt = JsonFields.instant(stored, "expires_at");
    String refreshToken = JsonFields.text(stored, "refresh_token");
    return client == null || issuedAt == null || expiresAt == null
        ? null
        : new TokenSet(
            client,
            JsonFields.text(stored, "id_token"),
            refreshToken.isEmpty() ? null : refreshToken,
            issuedAt,
            expiresAt);
  }

  JsonObject write() {
    JsonObjectBuilder stored =
        JsonDocuments.JSON
            .createObjectBuilder()
            .add("issuer", client.issuer())
            .add("client_id", client.clientId())
            .add("id_token", idToken)
            .add("issued_at", issuedAt.toString())
            .add("expires_at", expiresAt.toString());
    JsonDocuments.add(stored, "cli_client_secret", client.clientSecret());
    JsonDocuments.add(stored, "refresh_token", refreshToken == null ? "" : refreshToken);
    return stored.build();
  }

  /// Omits the tokens, which must never appear in a message.
  @Override
  public String toString() {
    return "TokenSet[" + client + ", expires " + expiresAt + "]";
  }
}
