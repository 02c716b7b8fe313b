package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.ResultPrinter;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;

/// `jobs progress`, which counts one-time jobs by status.
final class JobProgress {
  private static final String COMPLETED = "completed";
  private static final List<String> FINISHED = List.of(COMPLETED, "failed", "timeout", "cancelled");
  private static final List<String> OPEN = List.of("pending", "in_progress", "paused");

  /// The server stops counting at this number, so a count with this value means "at least this
  /// many".
  private static final long MAX_COUNT = 10_000;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private JobProgress() {}

  static CommandSpec command() {
    return CommandBuilder.named("progress", "Count one-time jobs by status.")
        .options("-l, --selector", "KEY=VALUE", "filter by label; repeat to require several")
        .option("--queue", "NAME", "filter by queue")
        .flag("--wait", "wait until all jobs finish; exit with 1 unless all completed")
        .option("-o, --output", "FORMAT", "output format: json or yaml")
        .examples("scheduled-db jobs progress -l campaign=spring --wait")
        .runsAgainstServer(JobProgress::run);
  }

  private static int run(Invocation invocation) {
    boolean waits = invocation.has("--wait") && isAnyOpen(invocation);
    while (waits) {
      OutageRetries.pause(POLL_INTERVAL);
      waits =
          OutageRetries.read(
              invocation.terminal(), OutageRetries.MAX_OUTAGE, () -> isAnyOpen(invocation));
    }
    Map<String, Long> counts = new LinkedHashMap<>();
    FINISHED.forEach(status -> counts.put(status, count(status, invocation)));
    OPEN.forEach(status -> counts.put(status, count(status, invocation)));
    if (invocation.has("--output")) {
      JsonObject document = JsonDocuments.JSON.createObjectBuilder(counts).build();
      ResultPrinter.document(invocation.format(), document, invocation.terminal().out());
    } else {
      invocation.terminal().out().println(text(counts));
    }
    if (invocation.has("--wait") && counts.values().stream().allMatch(count -> count == 0)) {
      invocation
          .terminal()
          .say("Warning: there was nothing to wait for; check --queue and --selector");
    }
    boolean complete =
        counts.entrySet().stream()
            .allMatch(each -> each.getKey().equals(COMPLETED) || each.getValue() == 0);
    return complete || !invocation.has("--wait") ? 0 : CliException.REFUSED;
  }

  /// Returns whether any job is unfinished, which is much cheaper for the server than counting.
  private static boolean isAnyOpen(Invocation invocation) {
    return invocation.server().forEach(jobs(String.join(",", OPEN), invocation), "jobs", 1, _ -> {})
        > 0;
  }

  private static long count(String status, Invocation invocation) {
    RequestUrl url = jobs(status, invocation).with("limit", 1).with("count", true);
    JsonObject response = invocation.server().get(url).body();
    // A count that has run out of time can't be continued, but a list can.
    return response.getBoolean("matches_complete", true)
        ? JsonFields.number(response, "matches")
        : invocation.server().forEach(jobs(status, invocation), "jobs", MAX_COUNT, _ -> {});
  }

  private static RequestUrl jobs(String status, Invocation invocation) {
    return RequestUrl.of("jobs")
        .withAll("label", JobFilters.labels(invocation.options("--selector")))
        .with("queue", invocation.option("--queue"))
        .with("type", "one_time")
        .with("status", status);
  }

  /// Formats the counts, such as `298 completed, 2 failed`.
  private static String text(Map<String, Long> counts) {
    String text =
        counts.entrySet().stream()
            .filter(each -> each.getValue() > 0)
            .map(each ->
                each.getValue()
                    + (each.getValue() < MAX_COUNT ? " " : "+ ")
                    + each.getKey().replace('_', ' '))
            .collect(Collectors.joining(", "));
    return text.isEmpty() ? "No jobs found." : text;
  }
}
