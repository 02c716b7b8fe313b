package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.Credentials;
import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.connection.ServerConnection;
import io.scheduleddb.cli.connection.ServerResponse;
import io.scheduleddb.cli.connection.ServerSettings;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.oidc.DeviceFlow;
import io.scheduleddb.cli.oidc.LoopbackFlow;
import io.scheduleddb.cli.oidc.OidcClient;
import io.scheduleddb.cli.oidc.ProviderConnection;
import io.scheduleddb.cli.oidc.TokenFile;
import io.scheduleddb.cli.oidc.TokenSet;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/// `login` and `logout`, for users who sign in with their organization's identity provider.
final class LoginCommands {
  /// Clock skew of this much or more is reported as a possible reason for a rejected token.
  private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(30);

  /// The credentials for verifying a token that was just issued. Unlike stored credentials, they
  /// are not renewed if the server rejects them.
  private record NewToken(@Nullable String token) implements Credentials {
    @Override
    public String advice() {
      return "";
    }
  }

  private LoginCommands() {}

  static CommandSpec login() {
    return CommandBuilder.named("login", "Sign in with your organization's identity provider.")
        .printing()
        .examples("scheduled-db login", "scheduled-db login --server https://scheduler.example.com")
        .runsAgainstServer(LoginCommands::login);
  }

  static CommandSpec logout() {
    return CommandBuilder.named("logout", "Sign out and delete your stored tokens.")
        .runsAgainstServer(LoginCommands::logout);
  }

  private static int login(Invocation invocation) {
    ServerSettings settings = invocation.settings();
    Terminal terminal = invocation.terminal();
    TokenFile file = new TokenFile(terminal);
    // Check the output format and the token file now, so that the user doesn't complete a sign-in
    // that would fail at the end.
    invocation.format();
    file.check();
    ServerResponse server;
    try (ServerConnection anonymous = new ServerConnection(settings, new NewToken(null))) {
      server = anonymous.get(WhoamiCommand.SESSION);
    }
    Duration ahead = server.date() == null ? null : Duration.between(terminal.now(), server.date());
    TokenSet tokens = signIn(settings, server.body(), terminal);
    if (ahead != null) {
      ahead = ahead.plus(Duration.between(tokens.issuedAt(), terminal.now()));
    }
    JsonObject session = verify(settings, tokens, ahead);
    file.put(settings.url(), tokens);
    welcome(settings, session, terminal);
    WhoamiCommand.show(session, invocation);
    return 0;
  }

  private static void welcome(ServerSettings settings, JsonObject session, Terminal terminal) {
    terminal.say("Signed in to " + settings.url());
    if (settings.key() != null) {
      terminal.say("An API key is configured and takes precedence over this sign-in.");
    }
    if (JsonFields.list(session, "scopes").isEmpty()) {
      terminal.say("You have no permissions on this server yet. Ask its administrator.");
      String reason = JsonFields.text(session, "no_role_reason");
      if (!reason.isEmpty()) {
        terminal.say("Reason: " + reason);
      }
    }
  }

  private static TokenSet signIn(ServerSettings settings, JsonObject session, Terminal terminal) {
    OidcClient client = OidcClient.of(JsonFields.object(session, "identity_provider"));
    if (client == null) {
      String advice =
          JsonFields.text(session, "auth").equals("off")
              ? "It doesn't require authentication"
              : "Use an API key";
      throw new CliException(
          CliException.REFUSED, settings.url() + " has no identity provider configured. " + advice);
    }
    try (ProviderConnection provider =
        new ProviderConnection(client, settings.authorities(), terminal)) {
      if (LoopbackFlow.isRequiredBy(provider)) {
        return new LoopbackFlow(provider, terminal, LoopbackFlow.PORT).signIn();
      }
      return new DeviceFlow(provider, terminal, pause -> LockSupport.parkNanos(pause.toNanos()))
          .signIn();
    }
  }

  /// Verifies a new token with the server and returns the session.
  ///
  /// @param ahead how far the server's clock is ahead of the provider's, or null if unknown
  private static JsonObject verify(
      ServerSettings settings, TokenSet tokens, @Nullable Duration ahead) {
    String refusal = "no reason given";
    try (ServerConnection server = new ServerConnection(settings, new NewToken(tokens.idToken()))) {
      JsonObject session = server.get(WhoamiCommand.SESSION).body();
      if (JsonFields.isTrue(session, "signed_in")) {
        return session;
      }
      // Only an endpoint that requires authentication reports why the token is rejected.
      server.get(RequestUrl.of("jobs").with("limit", 1));
    } catch (RefusedException e) {
      refusal = e.detail();
    }
    String clocks =
        ahead == null || ahead.abs().compareTo(MAX_CLOCK_SKEW) < 0
            ? ""
            : ". The server's clock is %s %s the clock of %s; synchronize them"
                .formatted(
                    TimeText.span(ahead.abs()),
                    ahead.isNegative() ? "behind" : "ahead of",
                    tokens.client().issuer());
    throw new CliException(
        CliException.REFUSED,
        "you signed in, but %s rejected your token: %s%s"
            .formatted(settings.url(), refusal, clocks));
  }

  private static int logout(Invocation invocation) {
    ServerSettings settings = invocation.settings();
    TokenSet tokens = new TokenFile(invocation.terminal()).remove(settings.url());
    if (tokens == null) {
      invocation.terminal().say("You are not signed in to " + settings.url());
      return 0;
    }
    try (ProviderConnection provider =
        new ProviderConnection(tokens.client(), settings.authorities(), invocation.terminal())) {
      provider.revoke(tokens);
    } catch (CliException e) {
      throw new CliException(
          e.exitCode(),
          "your tokens were deleted locally, but could not be revoked at %s: %s"
              .formatted(tokens.client().issuer(), e.text()));
    }
    invocation.terminal().out().println("signed out of " + settings.url());
    return 0;
  }
}
