package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.Namespaces;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.ResultPrinter;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/// Polls the server and prints changes until the user stops the command.
public final class ListWatch {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /// The maximum number of executions per poll. If more finish in a second, the oldest are omitted.
  private static final int MAX_EXECUTIONS_PER_POLL = 1_000;

  private static final String ALL_OUTCOMES =
      "completed,failed,timeout,cancelled,skipped,missed,unknown";

  private ListWatch() {}

  /// Prints the jobs, and then each job that is created or changed.
  static int jobs(Invocation invocation, long limit) {
    Map<String, String> seen = new HashMap<>();
    try (ResultPrinter printer = invocation.printer(JobListing.jobs(invocation))) {
      while (!Thread.currentThread().isInterrupted()) {
        RequestUrl url =
            JobFilters.add(invocation, RequestUrl.of("jobs"))
                .with("sort", invocation.option("--sort"));
        invocation
            .server()
            .forEach(
                url,
                "jobs",
                limit,
                job -> {
                  String state =
                      JsonFields.text(job, "revision")
                          + JsonFields.text(job, "status")
                          + JsonFields.text(job, "next_due")
                          + JsonFields.text(job, "next_attempt_at");
                  if (!state.equals(
                      seen.put(Namespaces.of(job) + "/" + JsonFields.text(job, "id"), state))) {
                    printer.add(job);
                  }
                });
        printer.flush();
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
    }
    return 0;
  }

  /// Prints executions as they finish.
  public static int executions(Invocation invocation) {
    Instant from = invocation.terminal().now().minus(Duration.ofSeconds(10));
    Set<String> seen = new HashSet<>();
    try (ResultPrinter printer =
        invocation.printer(JobListing.executions(invocation.terminal(), true))) {
      while (!Thread.currentThread().isInterrupted()) {
        List<JsonObject> found = new ArrayList<>();
        RequestUrl url =
            ExecutionFilters.add(invocation, RequestUrl.of("executions"))
                .with("status", invocation.option("--status", ALL_OUTCOMES))
                .with("from", from);
        invocation.server().forEach(url, "executions", MAX_EXECUTIONS_PER_POLL, found::add);
        Set<String> still = new HashSet<>();
        for (JsonObject each : found.reversed()) {
          String id = JsonFields.text(each, "execution_id") + JsonFields.text(each, "recorded_at");
          still.add(id);
          if (!seen.contains(id)) {
            printer.add(each);
          }
        }
        Instant newest =
            found.isEmpty() ? null : JsonFields.instant(found.getFirst(), "recorded_at");
        if (newest != null) {
          // Overlap the polls, because executions recorded at the same time may appear later.
          from = newest.minus(POLL_INTERVAL);
          seen = still;
        }
        printer.flush();
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
    }
    return 0;
  }
}
