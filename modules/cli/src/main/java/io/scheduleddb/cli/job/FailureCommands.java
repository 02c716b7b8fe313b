package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.TimeArgument;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// `failures list` and `redeliver`, for the failed executions of all jobs.
public final class FailureCommands {
  private FailureCommands() {}

  public static List<CommandSpec> all() {
    return List.of(
        filtered(CommandBuilder.named("list", "List failed executions, newest first."))
            .option("--limit", "N", "maximum number of results (default: 100)")
            .ofAllNamespaces()
            .printing()
            .examples("scheduled-db failures list -l customer=42 --since 7d")
            .runsAgainstServer(FailureCommands::list),
        filtered(CommandBuilder.named("redeliver", "Redeliver failed executions."))
            .flag("--all", "redeliver all failed executions; required without a filter")
            .flag("--dry-run", "show how many executions would be redelivered")
            .flag("--resume", "continue from the last checkpoint instead of starting over")
            .option("--reason", "TEXT", "reason to record")
            .examples("scheduled-db failures redeliver -l customer=42 --since 7d")
            .runsAgainstServer(FailureCommands::redeliver));
  }

  private static CommandBuilder filtered(CommandBuilder command) {
    return command
        .options("-l, --selector", "KEY=VALUE", "filter by job label; repeat to require several")
        .option("--job", "ID", "filter by job ID")
        .option("--since", "TIME", "start time, or a duration before now such as 24h")
        .option(
            "--status",
            "OUTCOME",
            "comma-separated outcomes: failed, timeout, cancelled, skipped, missed, unknown,"
                + " completed (default: failed,timeout)");
  }

  private static RequestUrl url(Invocation invocation, String... segments) {
    String since = invocation.option("--since");
    return RequestUrl.of(segments)
        .withAll("label", JobFilters.labels(invocation.options("--selector")))
        .with("job", invocation.option("--job"))
        .with("status", invocation.option("--status"))
        .with("from", since == null ? null : TimeArgument.past(since, invocation));
  }

  private static int list(Invocation invocation) {
    return invocation.list(
        JobListing.executions(invocation.terminal(), true),
        url(invocation, "executions"),
        invocation.number("--limit", 100),
        "No failures found.");
  }

  private static int redeliver(Invocation invocation) {
    boolean chosen =
        List.of("--selector", "--job", "--since", "--status").stream().anyMatch(invocation::has);
    if (chosen == invocation.has("--all")) {
      throw CliException.usage(
          chosen
              ? "--all cannot be combined with a filter"
              : "specify a filter such as --job ID, or --all");
    }
    var body = JsonDocuments.JSON.createObjectBuilder();
    if (invocation.option("--reason") != null) {
      body.add("reason", invocation.option("--reason", ""));
    }
    if (invocation.has("--resume")) {
      body.add("resume", true);
    }
    JsonObject options = body.build();
    boolean dryRun = invocation.has("--dry-run");
    long taken = 0;
    long left = 0;
    String cursor = "";
    do {
      RequestUrl url =
          url(invocation, "executions", "redeliver")
              .with("dry_run", dryRun ? true : null)
              .with("cursor", cursor.isEmpty() ? null : cursor);
      JsonObject response = invocation.server().send("POST", url, options).body();
      taken += JsonFields.number(response, "taken");
      left += JsonFields.number(response, "left");
      cursor = JsonFields.text(response, "next_cursor");
    } while (!cursor.isEmpty());
    String summary =
        CountText.of(taken, "execution") + (dryRun ? " would be redelivered" : " redelivered");
    invocation.terminal().out().println(summary);
    if (left > 0) {
      String skipped = left + (dryRun ? " would be skipped" : " skipped");
      invocation.terminal().say(skipped + ": already in progress, or the job was cancelled");
    }
    return 0;
  }
}
