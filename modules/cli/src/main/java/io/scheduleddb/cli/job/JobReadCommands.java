package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.OutputFormat;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// `jobs list`, `get`, `describe`, `next` and `history`.
public final class JobReadCommands {
  private JobReadCommands() {}

  public static List<CommandSpec> all() {
    return List.of(
        JobFilters.on(CommandBuilder.named("list", "List jobs."))
            .option(
                "--sort", "ORDER", "sort order: created, -created or next_due (default: created)")
            .option("--limit", "N", "maximum number of results (default: all)")
            .flag("-w, --watch", "keep running and print jobs as they change")
            .ofAllNamespaces()
            .printing()
            .examples(
                "scheduled-db jobs list -l team=billing --status failed",
                "scheduled-db jobs list -o name | xargs scheduled-db jobs pause")
            .runsAgainstServer(JobReadCommands::list),
        CommandBuilder.named("get", "Show jobs in detail.")
            .arguments("ID...", "job IDs", 1, Integer.MAX_VALUE)
            .printing()
            .runsAgainstServer(JobReadCommands::get),
        CommandBuilder.named(
                "describe", "Show all settings of jobs, and their recent failed attempts.")
            .arguments("ID...", "job IDs", 1, Integer.MAX_VALUE)
            .runsAgainstServer(JobReadCommands::describe),
        CommandBuilder.named("next", "Show a job's next scheduled times.")
            .arguments("ID", "job ID", 1, 1)
            .option("-n, --count", "N", "number of scheduled times (default: 10)")
            .printing()
            .runsAgainstServer(JobReadCommands::next),
        ExplainCommand.command(),
        GraphCommand.command(),
        CommandBuilder.named("history", "List a job's executions, newest first.")
            .arguments("ID", "job ID", 1, 1)
            .option("--limit", "N", "maximum number of results (default: 20)")
            .printing()
            .runsAgainstServer(JobReadCommands::history),
        ExecutionCommands.show(),
        ExecutionCommands.redeliver(),
        ExecutionCommands.sendEvent(),
        JobProgress.command());
  }

  private static int list(Invocation invocation) {
    long limit = invocation.number("--limit", Long.MAX_VALUE);
    if (invocation.has("--watch")) {
      return ListWatch.jobs(invocation, limit);
    }
    RequestUrl url =
        JobFilters.add(invocation, RequestUrl.of("jobs")).with("sort", invocation.option("--sort"));
    return invocation.list(JobListing.jobs(invocation), url, limit, "No jobs found.");
  }

  private static int get(Invocation invocation) {
    OutputFormat format = invocation.format();
    List<JsonObject> jobs =
        invocation.arguments().stream()
            .map(id -> invocation.server().get(RequestUrl.of("jobs", JobIds.of(id))).body())
            .toList();
    Terminal terminal = invocation.terminal();
    if (format == OutputFormat.TABLE) {
      jobs.forEach(job -> new JobDescription(invocation).print(job));
    } else if (jobs.size() == 1 && (format == OutputFormat.JSON || format == OutputFormat.YAML)) {
      ResultPrinter.document(format, jobs.getFirst(), terminal.out());
    } else {
      try (ResultPrinter printer = invocation.printer(JobListing.jobs(invocation))) {
        jobs.forEach(printer::add);
      }
    }
    return 0;
  }

  private static int describe(Invocation invocation) {
    String separator = "";
    for (String id : invocation.arguments()) {
      JsonObject job = invocation.server().get(RequestUrl.of("jobs", JobIds.of(id))).body();
      invocation.terminal().out().print(separator);
      new JobDescription(invocation).printInFull(job);
      separator = "\n\n";
    }
    return 0;
  }

  private static int next(Invocation invocation) {
    String id = JobIds.of(invocation.arguments().getFirst());
    if (!invocation.option("--count", "1").matches("\\d+")) {
      throw CliException.usage(
          "here -n means --count and requires a number; use --namespace for a namespace");
    }
    RequestUrl url =
        RequestUrl.of("jobs", id, "next").with("count", invocation.number("--count", 10));
    Terminal terminal = invocation.terminal();
    Listing times =
        new Listing(
            "next",
            "scheduled_at",
            List.of(
                TableColumn.of("LOCAL-TIME", JobReadCommands::localTime),
                TableColumn.of(
                    "IN",
                    due -> TimeText.until(terminal.now(), JsonFields.instant(due, "scheduled_at"))),
                TableColumn.field("UTC", "scheduled_at")));
    JsonObject response = invocation.server().get(url).body();
    try (ResultPrinter printer = invocation.printer(times)) {
      List<JsonObject> next = JsonFields.objects(response, "next");
      next.forEach(printer::add);
      if (next.isEmpty()) {
        terminal.say("Job " + id + " has no more scheduled times.");
      }
    }
    return 0;
  }

  /// Formats a local time, such as `2026-12-24 02:00:00 +01:00`. Zero milliseconds are omitted.
  static String localTime(JsonObject due) {
    return JsonFields.text(due, "local_time")
        .replace('T', ' ')
        .replaceFirst("[.]000", "")
        .replaceFirst("(Z|[+-]\\d\\d:\\d\\d)$", " $1");
  }

  private static int history(Invocation invocation) {
    RequestUrl url =
        RequestUrl.of("jobs", JobIds.of(invocation.arguments().getFirst()), "executions");
    return invocation.list(
        JobListing.executions(invocation.terminal(), false),
        url,
        invocation.number("--limit", 20),
        "No executions yet.");
  }
}
