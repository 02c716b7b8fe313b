package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.util.List;

/// Rotates and deletes the secret that jobs use. Each of the two namespaces has its own secret
/// named [#NAME].
final class SecretActions {
  static final String NAME = "token";

  /// Client credentials that use the secret.
  static final OAuthClient OAUTH_CLIENT =
      new OAuthClient(
          "http://id.test/token",
          "client",
          "{secret:" + NAME + "}",
          OAuthClient.Authentication.BASIC,
          "",
          "",
          "",
          "");

  private static final List<String> NAMES = List.of(NAME, RandomUsers.TEAM.qualify(NAME));

  private final RandomUsers users;
  private int values;

  SecretActions(RandomUsers users) {
    this.users = users;
  }

  void change() {
    String name = NAMES.get(users.random().nextInt(NAMES.size()));
    if (users.random().nextInt(6) == 0) {
      users.log(new CredentialCommand.DeleteSecret(name));
    } else {
      Duration overlap = Duration.ofSeconds(users.random().nextInt(3) * 15L);
      users.request(services -> services.secrets().put(name, nextValue(), overlap));
    }
  }

  /// Gives every secret a value, so that no call fails for lack of one.
  void putAll(SimulatedNode node) {
    for (String name : NAMES) {
      var _ = node.ask(services -> services.secrets().put(name, nextValue(), Duration.ZERO));
    }
  }

  private String nextValue() {
    return "secret-" + ++values;
  }
}
