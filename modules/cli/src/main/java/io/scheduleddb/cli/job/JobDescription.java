package io.scheduleddb.cli.job;

import io.scheduleddb.api.job.Target;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CellText;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import io.scheduleddb.cli.terminal.YamlDocuments;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Prints a human-readable description of a job, with its next and most recent executions.
final class JobDescription {
  private static final int EXECUTIONS_SHOWN = 5;
  private static final int ATTEMPTS_SHOWN = 3;
  private static final String HEADERS = "webhook_headers";
  private static final String ROUTING_KEY = "routing_key";

  /// The fields that the summary shows in full.
  private static final List<String> SUMMARIZED =
      List.of(
          "id",
          "name",
          "description",
          "webhook_url",
          "webhook_method",
          "handler",
          "queue",
          "labels",
          "exclude_calendars");

  private final Invocation invocation;
  private final Terminal terminal;

  JobDescription(Invocation invocation) {
    this.invocation = invocation;
    this.terminal = invocation.terminal();
  }

  /// Prints a summary and the most recent executions.
  void print(JsonObject job) {
    summary(job);
    history(JsonFields.text(job, "id"));
  }

  /// Also prints the other settings, and the failed attempts of those executions.
  void printInFull(JsonObject job) {
    summary(job);
    settings(job);
    String id = JsonFields.text(job, "id");
    // Only the newest failure is shown with its stack trace and log, which lists don't have.
    boolean needsDetails = hasLeases(job);
    for (JsonObject execution : history(id)) {
      List<JsonObject> failed = new ArrayList<>(AttemptText.failed(execution));
      if (needsDetails && !failed.isEmpty()) {
        needsDetails = false;
        RequestUrl url =
            new ExecutionArgument(id, JsonFields.text(execution, "scheduled_at")).url();
        List<JsonObject> detailed = AttemptText.failed(invocation.server().get(url).body());
        if (detailed.size() >= failed.size()) {
          failed.set(failed.size() - 1, detailed.get(failed.size() - 1));
        }
      }
      failedAttempts(execution, failed);
    }
  }

  private void summary(JsonObject job) {
    String id = JsonFields.text(job, "id");
    line("Id", id);
    line("Namespace", JsonFields.text(job, "namespace"));
    line("Name", JsonFields.text(job, "name"));
    line("Description", JsonFields.text(job, "description"));
    line("Status", status(job));
    line("Health", HealthText.describe(job, terminal));
    line("Succeeded", HealthText.lastSuccess(job, terminal));
    line("Retrying", PendingRetryText.describe(job, terminal));
    leases(job);
    Set<String> suspended = waits(job);
    line("Schedule", JobListing.schedule(job));
    String moved = job.containsKey("exclude_policy") ? " (moved to the next allowed day)" : "";
    String calendars = JsonFields.list(job, "exclude_calendars");
    line("Except on", calendars.isEmpty() ? "" : calendars + moved);
    line(
        "Calls",
        JsonFields.text(job, "webhook_method") + " " + JsonFields.text(job, "webhook_url"));
    line("Handler", JsonFields.text(job, "handler"));
    line("Queue", JsonFields.text(job, "queue"));
    JsonObject upcoming = upcoming(id, invocation);
    line("Retries", JsonFields.text(upcoming, "retry_summary"));
    line("Labels", JsonFields.pairs(job, "labels"));
    line("Created", TimeText.local(JsonFields.instant(job, "created_at"), terminal.zone()));
    next(upcoming, suspended);
  }

  private static boolean hasLeases(JsonObject job) {
    return job.containsKey("handler") || JsonFields.text(job, "completion").equals("callback");
  }

  private void leases(JsonObject job) {
    if (hasLeases(job)) {
      RequestUrl url = RequestUrl.of("leases").with("job", JsonFields.text(job, "id"));
      invocation
          .server()
          .forEach(
              url, "leases", EXECUTIONS_SHOWN, lease -> line("Running", LeaseText.summary(lease)));
    }
  }

  /// Prints the executions that are suspended or wait for a worker, which the history may not have.
  /// Returns the scheduled times of the suspended ones.
  private Set<String> waits(JsonObject job) {
    Set<String> suspended = new HashSet<>();
    if (job.containsKey("handler")) {
      RequestUrl url =
          RequestUrl.of("executions")
              .with("job", JsonFields.text(job, "id"))
              .with("status", "waiting");
      invocation
          .server()
          .forEach(
              url,
              "executions",
              EXECUTIONS_SHOWN,
              each -> {
                line("Waiting for", describeWait(each));
                if (each.containsKey("resumes_at")) {
                  suspended.add(JsonFields.text(each, "scheduled_at"));
                }
              });
    }
    return suspended;
  }

  private String describeWait(JsonObject execution) {
    Instant until = JsonFields.instant(execution, "resumes_at");
    return "%s%s (execution %s)"
        .formatted(
            JsonFields.text(execution, "waiting_for").replace('_', ' '),
            until == null ? "" : ", until " + TimeText.local(until, terminal.zone()),
            TimeText.local(JsonFields.instant(execution, "scheduled_at"), terminal.zone()));
  }

  private void settings(JsonObject job) {
    JsonObject settings = JsonDocuments.without(JobDocuments.editable(job), SUMMARIZED);
    JsonObjectBuilder shown = withMaskedHeaders(settings, HEADERS);
    for (String name : List.of("on_failure", "on_success")) {
      if (settings.get(name) instanceof JsonObject rule) {
        JsonObjectBuilder masked = withMaskedHeaders(rule, "headers");
        if (rule.containsKey(ROUTING_KEY)) {
          masked.add(ROUTING_KEY, masked(ROUTING_KEY, JsonFields.text(rule, ROUTING_KEY)));
        }
        shown.add(name, masked);
      }
    }
    terminal.show("Settings:");
    YamlDocuments.write(shown.build()).lines().forEach(line -> terminal.show("  " + line));
  }

  private static JsonObjectBuilder withMaskedHeaders(JsonObject object, String field) {
    JsonObjectBuilder shown = JsonDocuments.JSON.createObjectBuilder(object);
    if (object.get(field) instanceof JsonObject headers) {
      JsonObjectBuilder masked = JsonDocuments.JSON.createObjectBuilder();
      headers.forEach((name, value) -> masked.add(name, masked(name, JsonFields.text(value))));
      shown.add(field, masked);
    }
    return shown;
  }

  /// Descriptions are pasted into tickets, so they omit credentials.
  private static String masked(String name, String value) {
    Target.Header header = new Target.Header(CellText.clean(name), CellText.clean(value));
    return header.isConfidential() ? Target.Header.MASK : value;
  }

  private void failedAttempts(JsonObject execution, List<JsonObject> failed) {
    if (failed.isEmpty()) {
      return;
    }
    int omitted = Math.max(0, failed.size() - ATTEMPTS_SHOWN);
    terminal.out().println();
    terminal.show(
        "Failed attempts for %s%s:"
            .formatted(
                TimeText.local(JsonFields.instant(execution, "scheduled_at"), terminal.zone()),
                omitted == 0 ? "" : " (the last " + ATTEMPTS_SHOWN + " of " + failed.size() + ")"));
    failed.stream().skip(omitted).forEach(attempt -> AttemptText.print(attempt, terminal));
  }

  private static String status(JsonObject job) {
    String status =
        JsonFields.text(job, "status") + (JsonFields.isTrue(job, "sleeping") ? " (sleeping)" : "");
    String reason = JsonFields.text(job, "reason");
    return reason.isEmpty() ? status : status + ": " + reason;
  }

  private void line(String title, String text) {
    if (!text.isBlank()) {
      terminal.out().printf("%-13s%s%n", title + ":", CellText.clean(text.strip()));
    }
  }

  /// Reads a job's next scheduled times, and the summary of their retries.
  static JsonObject upcoming(String id, Invocation invocation) {
    return invocation
        .server()
        .get(RequestUrl.of("jobs", id, "next").with("count", EXECUTIONS_SHOWN))
        .body();
  }

  private void next(JsonObject upcoming, Set<String> suspended) {
    List<JsonObject> next =
        JsonFields.objects(upcoming, "next").stream()
            .filter(each -> !suspended.contains(JsonFields.text(each, "scheduled_at")))
            .toList();
    for (int i = 0; i < next.size(); i++) {
      String in = TimeText.until(terminal.now(), JsonFields.instant(next.get(i), "scheduled_at"));
      terminal
          .out()
          .printf(
              "%-13s%s   %s%n",
              i == 0 ? "Next runs:" : "",
              JobReadCommands.localTime(next.get(i)),
              in.equals("now") ? "due now" : "in " + in);
    }
  }

  /// Prints the most recent executions and returns them.
  private List<JsonObject> history(String id) {
    terminal.out().println();
    ResultPrinter printer =
        new ResultPrinter(invocation.format(), terminal, JobListing.executions(terminal, false));
    RequestUrl url = RequestUrl.of("jobs", id, "executions");
    List<JsonObject> executions = new ArrayList<>();
    invocation.server().forEach(url, "executions", EXECUTIONS_SHOWN, executions::add);
    executions.forEach(printer::add);
    if (executions.isEmpty()) {
      terminal.out().println("No executions yet.");
    }
    printer.flush();
    return executions;
  }
}
