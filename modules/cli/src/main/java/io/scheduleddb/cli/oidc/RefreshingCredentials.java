package io.scheduleddb.cli.oidc;

import io.scheduleddb.cli.connection.Credentials;
import io.scheduleddb.cli.connection.ServerResponse;
import io.scheduleddb.cli.connection.ServerSettings;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The ID token of a signed-in user. It is refreshed when it expires, for as long as the identity
/// provider allows.
public final class RefreshingCredentials implements Credentials {
  /// How long before its expiry a token is refreshed, to allow a request to reach the server.
  private static final Duration REFRESH_MARGIN = Duration.ofSeconds(10);

  private final ServerSettings server;
  private final TokenFile file;
  private final Terminal terminal;
  private final InstantSource clock;
  private @Nullable TokenSet tokens;

  /// Whether the provider has answered a refresh without an ID token, as OpenID Connect allows.
  private boolean idTokenOmitted;

  public RefreshingCredentials(ServerSettings server, Terminal terminal) {
    this.server = server;
    this.file = new TokenFile(terminal);
    this.terminal = terminal;
    this.clock = terminal.clock();
    this.tokens = file.find(server.url());
  }

  @Override
  public @Nullable String token() {
    Instant now = clock.instant();
    if (tokens != null && !tokens.expiresAt().minus(REFRESH_MARGIN).isAfter(now)) {
      try {
        refresh(tokens);
      } catch (CliException e) {
        if (e.exitCode() != CliException.UNAVAILABLE || !tokens.expiresAt().isAfter(now)) {
          throw e;
        }
      }
    }
    return tokens == null ? null : tokens.idToken();
  }

  /// Refreshes the token. The server may consider it expired even if the local clock doesn't.
  @Override
  public boolean renew() {
    if (tokens == null || tokens.refreshToken() == null) {
      return false;
    }
    refresh(tokens);
    return true;
  }

  @Override
  public String advice() {
    return tokens == null ? Credentials.super.advice() : "Sign in again with scheduled-db login";
  }

  /// Uses the tokens that another command has obtained in the meantime, or requests new ones.
  private void refresh(TokenSet old) {
    tokens =
        file.change(
            server.url(),
            stored ->
                stored == null || !stored.idToken().equals(old.idToken())
                    ? stored
                    : refreshed(stored));
    if (tokens == null) {
      throw ended("you have signed out");
    }
    if (idTokenOmitted) {
      throw ended("the identity provider doesn't renew ID tokens");
    }
  }

  private TokenSet refreshed(TokenSet old) {
    if (old.refreshToken() == null) {
      throw ended("there is no refresh token");
    }
    try (ProviderConnection provider =
        new ProviderConnection(old.client(), server.authorities(), terminal)) {
      ServerResponse response =
          provider.post(
              provider.endpoints().tokens(),
              Map.of("grant_type", "refresh_token", "refresh_token", old.refreshToken()));
      idTokenOmitted = JsonFields.text(response.body(), "id_token").isEmpty();
      // Store a new refresh token even if there is no ID token, so that `logout` can revoke it.
      return idTokenOmitted
          ? old.withRefreshTokenOf(response)
          : TokenSet.of(response, old.client(), clock.instant()).after(old);
    } catch (OauthException e) {
      throw ended(String.valueOf(e.getMessage()));
    }
  }

  private CliException ended(String reason) {
    return new CliException(
        CliException.REFUSED,
        "your session with %s has ended (%s). Sign in again with scheduled-db login"
            .formatted(server.url(), reason));
  }
}
