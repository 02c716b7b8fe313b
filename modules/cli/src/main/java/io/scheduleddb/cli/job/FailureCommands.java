package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.CursorSteps;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.TimeArgument;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.function.ToLongFunction;
import picocli.CommandLine.Model.CommandSpec;

/// `failures list`, `groups`, `retry` and `redeliver`, for the failed executions of all jobs.
public final class FailureCommands {
  private static final String OUTCOMES =
      "failed, timeout, cancelled, skipped, missed, unknown, completed";
  private static final String STATES =
      "comma-separated states: "
          + OUTCOMES
          + ", running, retrying, waiting, queued, sleeping, open, finished, all";

  private FailureCommands() {}

  public static List<CommandSpec> all() {
    return List.of(
        filtered(CommandBuilder.named("list", "List failed executions, newest first."))
            .option("--status", "STATE", STATES + " (default: failed,timeout)")
            .flag("--attempts", "list failed attempts instead, even if a retry succeeded")
            .option("--limit", "N", "maximum number of results (default: 100)")
            .ofAllNamespaces()
            .printing()
            .examples("scheduled-db failures list -l customer=42 --since 7d")
            .runsAgainstServer(FailureCommands::list),
        filtered(
                CommandBuilder.named(
                    "groups", "Count executions by error, ignoring IDs and numbers."))
            .option("--status", "STATE", STATES + " (default: failed,timeout,retrying)")
            .flag(
                "--attempts",
                "count failed attempts by error and worker instead, even if a retry succeeded")
            .ofAllNamespaces()
            .printing()
            .examples("scheduled-db failures groups --queue orders --since 24h")
            .runsAgainstServer(FailureCommands::groups),
        filtered(CommandBuilder.named("retry", "Start the pending retries of executions now."))
            .flag("--all", "start all pending retries; required without a filter")
            .flag("--dry-run", "show how many executions would be retried")
            .examples("scheduled-db failures retry --handler send-mail --error SMTP")
            .runsAgainstServer(FailureCommands::retry),
        filtered(CommandBuilder.named("redeliver", "Redeliver failed executions."))
            .option(
                "--status",
                "OUTCOME",
                "comma-separated outcomes: " + OUTCOMES + " (default: failed,timeout)")
            .flag("--all", "redeliver all failed executions; required without a filter")
            .flag("--dry-run", "show how many executions would be redelivered")
            .flag("--resume", "continue from the last checkpoint instead of starting over")
            .flag("--failed-children", "also redeliver the unsuccessful children of parents")
            .option("--reason", "TEXT", "reason to record")
            .examples("scheduled-db failures redeliver -l customer=42 --since 7d")
            .runsAgainstServer(FailureCommands::redeliver));
  }

  private static CommandBuilder filtered(CommandBuilder command) {
    return ExecutionFilters.on(command)
        .option("--since", "TIME", "start time, or a duration before now such as 24h")
        .option("--until", "TIME", "end time, or a duration before now");
  }

  private static RequestUrl url(Invocation invocation, String... segments) {
    String since = invocation.option("--since");
    String until = invocation.option("--until");
    return ExecutionFilters.add(invocation, RequestUrl.of(segments))
        .with("status", invocation.option("--status"))
        .with("from", since == null ? null : TimeArgument.past(since, invocation))
        .with("to", until == null ? null : TimeArgument.past(until, invocation));
  }

  private static boolean selectsAttempts(Invocation invocation) {
    if (invocation.has("--attempts") && invocation.has("--status")) {
      throw CliException.usage("--attempts cannot be combined with --status");
    }
    return invocation.has("--attempts");
  }

  private static int groups(Invocation invocation) {
    return selectsAttempts(invocation)
        ? new FailedAttemptTables()
            .printGroups(url(invocation, "executions", "failed-attempts", "groups"), invocation)
        : new ErrorGroupTable().print(url(invocation, "executions", "errors"), invocation);
  }

  private static int list(Invocation invocation) {
    if (selectsAttempts(invocation)) {
      return FailedAttemptTables.printList(
          url(invocation, "executions", "failed-attempts"), invocation);
    }
    return invocation.list(
        JobListing.executions(invocation.terminal(), true),
        url(invocation, "executions"),
        invocation.number("--limit", 100),
        ExecutionFilters.noFailures(invocation));
  }

  private static RequestUrl actionUrl(String action, Invocation invocation) {
    boolean chosen =
        ExecutionFilters.anyPresent(invocation)
            || List.of("--until", "--since", "--status").stream().anyMatch(invocation::has);
    if (chosen == invocation.has("--all")) {
      throw CliException.usage(
          chosen
              ? "--all cannot be combined with a filter"
              : "specify a filter such as --job ID, or --all");
    }
    return url(invocation, "executions", action)
        .with("dry_run", invocation.has("--dry-run") ? true : null);
  }

  private static int retry(Invocation invocation) {
    AffectedText affected = new AffectedText();
    ToLongFunction<String> sum =
        CursorSteps.sum(
            actionUrl("retry", invocation),
            url -> affected.add(invocation.server().postOnce(url, JsonObject.EMPTY_JSON_OBJECT)),
            "taken",
            invocation.terminal());
    printTaken(sum.applyAsLong("taken"), "retried", invocation);
    affected.print(invocation.terminal());
    printSkipped(
        sum.applyAsLong("left"), "the retry has already started, or was refused", invocation);
    return 0;
  }

  private static int redeliver(Invocation invocation) {
    var body = JsonDocuments.JSON.createObjectBuilder();
    if (invocation.option("--reason") != null) {
      body.add("reason", invocation.option("--reason", ""));
    }
    if (invocation.has("--resume")) {
      body.add("resume", true);
    }
    if (invocation.has("--failed-children")) {
      body.add("failed_children", true);
    }
    JsonObject options = body.build();
    AffectedText affected = new AffectedText();
    ToLongFunction<String> sum =
        CursorSteps.sum(
            actionUrl("redeliver", invocation),
            url -> affected.add(invocation.server().postOnce(url, options)),
            "taken",
            invocation.terminal());
    long repaired = sum.applyAsLong("completed_since");
    printTaken(sum.applyAsLong("taken"), "redelivered", invocation);
    affected.print(invocation.terminal());
    affected.printFanOuts(invocation.has("--failed-children"), invocation.terminal());
    printSkipped(
        repaired,
        "the one-time job has completed since, or is scheduled or running again",
        invocation);
    printSkipped(
        sum.applyAsLong("left") - repaired,
        "already in progress, or the job was cancelled",
        invocation);
    long paused = sum.applyAsLong("paused");
    if (paused > 0) {
      invocation
          .terminal()
          .say(
              paused
                  + " can't start until the job is resumed; see: scheduled-db jobs list --status paused");
    }
    return 0;
  }

  private static void printTaken(long count, String done, Invocation invocation) {
    invocation
        .terminal()
        .out()
        .println(CountText.of(count, "execution") + tense(invocation) + done);
  }

  private static void printSkipped(long count, String why, Invocation invocation) {
    if (count > 0) {
      invocation.terminal().say(count + tense(invocation) + "skipped: " + why);
    }
  }

  private static String tense(Invocation invocation) {
    return invocation.has("--dry-run") ? " would be " : " ";
  }
}
