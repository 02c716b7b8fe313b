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

/// `scheduled-db health`: how a node is, in words. Whoever looks into a container has no better
/// means there: what a node in trouble says comes with status 503, whose body simple clients hide.
public final class HealthCommand {
  /// The exit code when the node answers, and isn't ready.
  static final int NOT_READY = 1;

  private HealthCommand() {}

  /// Prints the health of a node, and returns the exit code that goes with it.
  ///
  /// @throws CommandFailedException when the node can't be reached
  public static int run(List<String> arguments) {
    CommandArguments words =
        CommandArguments.of(
            arguments, Set.of(NodeUrl.SERVER, NodeUrl.URL, NodeTrust.CA_FILE), Set.of());
    words.requireNoObjects();
    Map<String, String> environment = System.getenv();
    Configuration configuration =
        Configuration.of(new SettingSource(words.settings(), environment));
    // Not the server of users' commands: a probe asks how this very node is.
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
    text.append(health.ready() ? " is ready. " : " isn't ready. ").append(role(health));
    if (health.waitingFor() != null) {
      text.append("\n  It waits: ").append(health.waitingFor());
    }
    if (health.trouble() != null) {
      text.append("\n  Trouble: ").append(health.trouble());
    }
    if (health.waitingFor() == null && health.trouble() == null) {
      health.failing().forEach(check -> text.append("\n  ").append(meaning(check)));
    }
    return text.append("\n  Version ").append(health.version()).append('\n').toString();
  }

  private static String role(NodeHealth health) {
    String role = health.role();
    if ("leader".equals(role)) {
      return "It leads the cluster.";
    }
    boolean alone = role == null || role.equals("none");
    if (health.leader() == null) {
      return alone ? "It knows no leader." : "It is a " + role + "; it knows no leader.";
    }
    String leader = health.leader() + " leads.";
    return alone ? leader : "It is a " + role + "; " + leader;
  }

  /// What it means that a check of `/health/ready` doesn't hold.
  private static String meaning(String check) {
    return switch (check) {
      case "store" -> "Its store isn't open yet.";
      case "member" -> "It is no member of a cluster.";
      case "leader" -> "There is no leader that it knows of.";
      case "applied" -> "It hasn't caught up with the log yet.";
      case "working" -> "Its log doesn't run, or something keeps it from its work.";
      case "dispatching" -> "Its dispatcher is stalled.";
      case "staying" -> "It was told to stop.";
      default -> "The check \"" + check + "\" doesn't hold.";
    };
  }
}
