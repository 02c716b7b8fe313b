package io.scheduleddb.server.command;

import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.link.HealthClient;
import io.scheduleddb.link.LinkOptions;
import io.scheduleddb.link.NodeHealth;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.SettingSource;
import io.scheduleddb.server.process.CommandFailedException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;

/// `scheduled-db health`: prints a node's health as text. This is the easiest way to see it inside
/// a container, because an unhealthy node responds with 503 and simple HTTP clients hide the body.
public final class HealthCommand {
  /// The exit code when the node responds but is not ready.
  static final int NOT_READY = 1;

  private HealthCommand() {}

  /// Prints the health of a node and returns the corresponding exit code.
  ///
  /// @throws CommandFailedException if the node is unreachable
  public static int run(List<String> arguments) {
    CommandArguments words =
        CommandArguments.of(
            arguments, Set.of(NodeUrl.SERVER, NodeUrl.URL, NodeTrust.CA_FILE), Set.of());
    words.requireNoObjects();
    Map<String, String> environment = System.getenv();
    Configuration configuration =
        Configuration.of(new SettingSource(words.settings(), environment));
    // Ignores `SCHEDULED_DB_URL`, because a probe must check this node.
    URI node = NodeUrl.of(words, configuration);
    SSLContext tls = NodeTrust.of(words, configuration, environment);
    try (HealthClient client = new HealthClient(LinkOptions.forCommand(null, tls))) {
      NodeHealth health = client.ask(node);
      System.out.print(inWords(health));
      return health.ready() ? 0 : NOT_READY;
    } catch (PeerLinkException e) {
      throw new CommandFailedException(
          CommandFailedException.UNAVAILABLE, String.valueOf(e.getMessage()));
    }
  }

  static String inWords(NodeHealth health) {
    StringBuilder text = new StringBuilder(health.node());
    text.append(health.ready() ? " is ready. " : " is not ready. ").append(role(health));
    if (health.waitingFor() != null) {
      text.append("\n  Waiting: ").append(health.waitingFor());
    }
    if (health.trouble() != null) {
      text.append("\n  Problem: ").append(health.trouble());
    }
    if (health.waitingFor() == null && health.trouble() == null) {
      health.failing().forEach(check -> text.append("\n  ").append(meaning(check)));
    }
    return text.append("\n  Version ").append(health.version()).append('\n').toString();
  }

  private static String role(NodeHealth health) {
    String role = health.role();
    if ("leader".equals(role)) {
      return "It is the leader.";
    }
    boolean alone = role == null || role.equals("none");
    if (health.leader() == null) {
      return alone ? "No leader is known." : "It is a " + role + "; no leader is known.";
    }
    String leader = health.leader() + " is the leader.";
    return alone ? leader : "It is a " + role + "; " + leader;
  }

  /// Explains a failing check of `/health/ready`.
  private static String meaning(String check) {
    return switch (check) {
      case "store" -> "Its store isn't open yet.";
      case "member" -> "It is not a member of a cluster.";
      case "leader" -> "It has no known leader.";
      case "applied" -> "It hasn't caught up with the log yet.";
      case "working" -> "Its log is not running, or another problem keeps it from working.";
      case "dispatching" -> "Its dispatcher is stalled.";
      case "staying" -> "It is shutting down.";
      default -> "The check \"" + check + "\" is failing.";
    };
  }
}
