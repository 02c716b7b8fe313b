package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.TimeArgument;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import picocli.CommandLine.Model.CommandSpec;

/// `jobs backfill`, which runs a job's scheduled times in a past period.
final class BackfillCommand {
  private static final int TIMES_SHOWN = 10;

  private final Invocation invocation;
  private final Terminal terminal;
  private final String id;
  private final boolean dryRun;
  private long accepted;
  private long skipped;

  private BackfillCommand(Invocation invocation) {
    this.invocation = invocation;
    this.terminal = invocation.terminal();
    this.id = JobIds.of(invocation.arguments().getFirst());
    this.dryRun = invocation.has("--dry-run");
  }

  static CommandSpec command() {
    return CommandBuilder.named("backfill", "Run a job's scheduled times in a past period.")
        .arguments("ID", "job ID", 1, 1)
        .option(
            "--from",
            "TIME",
            "start time in the job's time zone, or a duration before now such as 7d; required")
        .option("--to", "TIME", "end time (exclusive), in the same forms (default: now)")
        .option(
            "--overlap",
            "POLICY",
            "queue runs one execution at a time, allow runs them concurrently (default: the job's policy)")
        .flag("--include-completed", "also repeat executions that have completed")
        .flag("--include-dependents", "also repeat dependent jobs that have completed")
        .option("--reason", "TEXT", "reason to record")
        .flag("--dry-run", "show what would run, without running it")
        .examples("scheduled-db jobs backfill nightly-report --from 2026-06-01 --to 2026-06-08")
        .runsAgainstServer(invocation -> new BackfillCommand(invocation).run());
  }

  /// Repeats the request until the period is covered, because the server limits each one.
  private int run() {
    String start = invocation.option("--from");
    if (start == null) {
      throw CliException.usage("missing --from: specify a time or a duration, such as --from 7d");
    }
    String from = TimeArgument.pastOfJob(start, id, invocation);
    JsonObject options = options();
    RequestUrl url = RequestUrl.of("jobs", id, "backfill").with("dry_run", dryRun ? true : null);
    do {
      terminal.progress("Executions so far", accepted);
      JsonObject body = JsonDocuments.JSON.createObjectBuilder(options).add("from", from).build();
      try {
        from = count(send(url, body));
      } catch (RefusedException | CliException e) {
        if (accepted > 0 && !dryRun) {
          report();
          terminal.say("The backfill is incomplete. To continue, use --from " + from);
        }
        throw e;
      }
    } while (!from.isEmpty());
    report();
    return 0;
  }

  /// Sends one request. A retry would repeat the executions that the first attempt has completed,
  /// if the request includes completed ones.
  private JsonObject send(RequestUrl url, JsonObject body) {
    return invocation.has("--include-completed") && !dryRun
        ? invocation.server().postOnce(url, body).body()
        : invocation.server().send("POST", url, body).body();
  }

  private JsonObject options() {
    JsonObjectBuilder body = JsonDocuments.JSON.createObjectBuilder();
    String to = invocation.option("--to");
    if (to != null) {
      body.add("to", TimeArgument.pastOfJob(to, id, invocation));
    }
    JsonDocuments.add(body, "overlap_policy", invocation.option("--overlap", ""));
    JsonDocuments.add(body, "reason", invocation.option("--reason", ""));
    if (invocation.has("--include-completed")) {
      body.add("include_completed", true);
    }
    if (invocation.has("--include-dependents")) {
      body.add("include_dependents", true);
    }
    return body.build();
  }

  /// Returns the time at which the next request must start, or an empty string if the whole period
  /// is covered.
  private String count(JsonObject response) {
    if (response.get("first") instanceof JsonArray times) {
      times.stream()
          .limit(Math.max(0, TIMES_SHOWN - accepted))
          .map(time -> TimeText.local(Instant.parse(JsonFields.text(time)), terminal.zone()))
          .forEach(time -> terminal.say("  would run " + time));
    }
    accepted += JsonFields.number(response, "taken");
    skipped += JsonFields.number(response, "left");
    return JsonFields.text(response, "next_from");
  }

  private void report() {
    String verb = dryRun ? " would be " : " ";
    terminal.show("job/" + id + ": " + CountText.of(accepted, "execution") + verb + "queued");
    if (skipped > 0) {
      terminal.say(skipped + verb + "skipped: already completed, in progress, or not due yet");
    }
  }
}
