package io.scheduleddb.server.command;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.cli.ProgressLine;
import io.scheduleddb.link.AuditClient;
import io.scheduleddb.link.LinkOptions;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.process.CommandFailedException;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// `scheduled-db audit verify`: verifies the hash chain of the audit log. With `--known`, it also
/// verifies that the record from an earlier check is unchanged.
public final class AuditCommand {
  private static final String KNOWN = "--known";
  private static final String ACTIVITY = "Verifying the audit log";

  private AuditCommand() {}

  /// Returns the report.
  ///
  /// @throws CommandFailedException if the log was modified or can't be read
  public static String run(List<String> arguments) {
    CommandArguments words =
        CommandArguments.of(
            arguments,
            Set.of(
                NodeUrl.SERVER, NodeUrl.URL, CommandArguments.KEY_FILE, NodeTrust.CA_FILE, KNOWN),
            Set.of());
    if (!words.objects().equals(List.of("verify"))) {
      throw new InvalidSettingException(
          "expected a subcommand: scheduled-db audit verify, or scheduled-db audit list");
    }
    Map<String, String> environment = System.getenv();
    Configuration configuration = words.configuration(environment);
    URI node = NodeUrl.of(words, configuration, environment);
    // Use the administrator's key, because the cluster token doesn't grant access to API keys or
    // the audit log.
    List<String> adminKeys = configuration.access().adminKeys().get();
    LinkOptions options =
        LinkOptions.forCommand(
            adminKeys.isEmpty() ? null : adminKeys.getFirst(),
            NodeTrust.of(words, configuration, environment));
    AuditCheck check = new AuditCheck(words.option(KNOWN));
    try (AuditClient client = new AuditClient(options);
        ProgressLine progress = new ProgressLine(ACTIVITY)) {
      AuditClient.Page page = client.read(node, null);
      check.read(page.records());
      long verified = 0;
      while (page.next() != null) {
        verified += page.records().size();
        progress.show(ACTIVITY, verified + " records");
        page = client.read(node, page.next());
        check.read(page.records());
      }
      Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
      return check.result(now.minus(configuration.limits().auditRetention()));
    } catch (ProblemException e) {
      throw CommandFailedException.refused(node + " refused to return its audit log", e.problem());
    } catch (PeerLinkException e) {
      throw new CommandFailedException(
          CommandFailedException.UNAVAILABLE, String.valueOf(e.getMessage()));
    }
  }
}
