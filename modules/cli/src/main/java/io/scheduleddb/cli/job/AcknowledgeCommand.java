package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import picocli.CommandLine.Model.CommandSpec;

/// `jobs acknowledge`, which ends failures that someone has handled by hand.
final class AcknowledgeCommand {
  private AcknowledgeCommand() {}

  static CommandSpec command() {
    return CommandBuilder.named(
            "acknowledge", "End the failures of recurring jobs that you have handled by hand.")
        .arguments("ID...", "job IDs", 1, Integer.MAX_VALUE)
        .examples("scheduled-db jobs acknowledge quarterly-report")
        .runsAgainstServer(AcknowledgeCommand::run);
  }

  private static int run(Invocation invocation) {
    Terminal terminal = invocation.terminal();
    int exitCode = 0;
    for (String id : invocation.arguments().stream().map(JobIds::of).toList()) {
      try {
        RequestUrl url = RequestUrl.of("jobs", id, "acknowledge");
        JsonObject job = invocation.server().send("POST", url, JsonValue.EMPTY_JSON_OBJECT).body();
        terminal.out().println("job/" + id + " acknowledged");
        if (JsonFields.text(job, "status").equals("paused")) {
          terminal.say("It stays paused until you resume it: scheduled-db jobs resume " + id);
        }
      } catch (RefusedException e) {
        terminal.say("job/" + id + ": " + e.detail());
        exitCode = CliException.REFUSED;
      }
    }
    return exitCode;
  }
}
