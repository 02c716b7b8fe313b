package io.scheduleddb.cli.oidc;

import io.scheduleddb.api.access.ProofKey;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.Terminal;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Signs a user in through a browser on any machine, using the OAuth 2.0 Device Authorization Grant
/// (RFC 8628).
public final class DeviceFlow {
  private static final String GRANT = "urn:ietf:params:oauth:grant-type:device_code";

  /// The error codes with which providers reject the scope `offline_access`: the standard code, and
  /// the one that Keycloak returns for users who lack the Keycloak role `offline_access`.
  private static final Set<String> OFFLINE_REFUSED = Set.of("invalid_scope", "not_allowed");

  private static final Duration SLOW_DOWN_INCREMENT = Duration.ofSeconds(5);

  /// While the provider is unreachable, the poll interval doubles until it reaches this value.
  private static final Duration BACKOFF_LIMIT = Duration.ofSeconds(20);

  private final ProviderConnection provider;
  private final Terminal terminal;
  private final Consumer<Duration> sleep;

  /// @param sleep sleeps for the given duration
  public DeviceFlow(ProviderConnection provider, Terminal terminal, Consumer<Duration> sleep) {
    this.provider = provider;
    this.terminal = terminal;
    this.sleep = sleep;
  }

  /// Blocks until the user has signed in, and returns the tokens.
  ///
  /// @throws CliException if the sign-in is not possible, is declined or times out
  public TokenSet signIn() {
    URI url = provider.endpoints().deviceAuthorization();
    if (url == null) {
      throw new CliException(
          CliException.REFUSED,
          provider.registration().issuer()
              + " doesn't support the device authorization grant (RFC 8628), which command-line"
              + " sign-in requires. Enable it at the provider, or use an API key");
    }
    try {
      return signIn(url, provider.scope(true));
    } catch (OauthException e) {
      if (!OFFLINE_REFUSED.contains(e.code())
          || provider.scope(true).equals(provider.scope(false))) {
        throw e.explained(provider.registration());
      }
      terminal.say(
          provider.registration().issuer()
              + " denied long-lived access (offline_access). Sign in without it:");
    }
    try {
      return signIn(url, provider.scope(false));
    } catch (OauthException e) {
      throw e.explained(provider.registration());
    }
  }

  private TokenSet signIn(URI url, String scope) {
    ProofKey key = provider.endpoints().proofKeys() ? ProofKey.random() : null;
    DeviceCode code;
    try {
      code = begin(url, scope, key);
    } catch (OauthException e) {
      if (key == null || !e.code().equals("invalid_request")) {
        throw e;
      }
      // Some providers support PKCE, but not for this grant.
      key = null;
      code = begin(url, scope, null);
    }
    terminal.say("Open " + code.address() + " in a browser and enter " + code.userCode());
    if (!code.completeAddress().isEmpty()) {
      terminal.say("or open " + code.completeAddress());
    }
    return await(code, key);
  }

  private DeviceCode begin(URI url, String scope, @Nullable ProofKey key) {
    Map<String, String> form = new HashMap<>(Map.of("scope", scope));
    if (key != null) {
      form.put("code_challenge", key.challenge());
      form.put("code_challenge_method", "S256");
    }
    return DeviceCode.of(provider.post(url, form).body());
  }

  private TokenSet await(DeviceCode code, @Nullable ProofKey key) {
    Map<String, String> form =
        new HashMap<>(Map.of("grant_type", GRANT, "device_code", code.secret()));
    if (key != null) {
      form.put("code_verifier", key.verifier());
    }
    Instant end = terminal.now().plus(code.lifetime());
    Duration interval = code.interval();
    while (terminal.now().isBefore(end)) {
      sleep.accept(interval);
      try {
        return provider.tokens(form, terminal.clock());
      } catch (OauthException e) {
        interval = interval.plus(intervalIncrement(e));
      } catch (CliException e) {
        if (e.exitCode() != CliException.UNAVAILABLE) {
          throw e;
        }
        interval = interval.compareTo(BACKOFF_LIMIT) < 0 ? interval.multipliedBy(2) : interval;
      }
    }
    throw expired();
  }

  /// Returns how much to increase the poll interval.
  ///
  /// @throws OauthException if the error is final
  private static Duration intervalIncrement(OauthException error) {
    return switch (error.code()) {
      case "authorization_pending" -> Duration.ZERO;
      case "slow_down" -> SLOW_DOWN_INCREMENT;
      case "expired_token" -> throw expired();
      case "access_denied", "authorization_declined" ->
          throw new CliException(CliException.REFUSED, "the sign-in was declined in the browser");
      default -> throw error;
    };
  }

  private static CliException expired() {
    return new CliException(
        CliException.REFUSED,
        "the code expired before the sign-in was completed. Run scheduled-db login again");
  }
}
