package io.scheduleddb.cli.job;

import io.scheduleddb.api.DurationText;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.OutputFormat;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import java.util.List;

/// Prints a human-readable description of one execution.
record ExecutionDescription(Terminal terminal, OutputFormat format) {
  /// @param execution the execution together with its `steps`
  /// @param selected the number of the attempt to print in full, or 0 for the last
  void print(JsonObject execution, long selected) {
    summary(execution);
    new StepTable(execution, terminal).print(format);
    List<JsonObject> attempts = JsonFields.objects(execution, "attempts");
    terminal.out().println();
    terminal.show(attempts.isEmpty() ? "No attempt has finished." : "Attempts:");
    for (JsonObject attempt : attempts) {
      if (selected == 0
          ? attempt.equals(attempts.getLast())
          : JsonFields.number(attempt, "attempt") == selected) {
        AttemptText.print(attempt, terminal);
      } else {
        terminal.show(AttemptText.heading(attempt, terminal));
      }
    }
    AttemptText.section("Log of the running attempt", execution.get("log"), terminal);
  }

  private void summary(JsonObject execution) {
    JsonObject input = JsonFields.object(execution, "input");
    JsonObject request = JsonFields.object(execution, "request");
    JsonObject parent = JsonFields.object(execution, "parent");
    line("Job", JsonFields.text(execution, "job_id"));
    line(
        terminal.isInteractive() ? "Execution ID" : "Webhook ID",
        JsonFields.text(execution, "execution_id"));
    line("Scheduled", time(execution, "scheduled_at"));
    line(
        "State",
        JsonFields.text(execution, "state")
            + (JsonFields.isTrue(execution, "sleeping") ? " (sleeping)" : ""));
    line("Reason", DurationText.inStored(JsonFields.text(execution, "reason")));
    line("Waiting for", JsonFields.text(execution, "waiting_for").replace('_', ' '));
    line("Resumes by", time(execution, "resumes_at"));
    line("Next attempt", time(execution, "next_attempt_at"));
    line(
        "Parent",
        JsonFields.text(parent, "job_id") + " " + JsonFields.text(parent, "scheduled_at"));
    line("Trace", AttemptText.trace(execution));
    line("Child key", JsonFields.text(parent, "key"));
    line("Handler", JsonFields.text(input, "handler"));
    line("Queue", JsonFields.text(input, "queue"));
    line("Payload", JsonFields.text(input, "payload"));
    line("After", JsonFields.text(input, "after"));
    line("Request", JsonFields.text(request, "method") + " " + JsonFields.text(request, "url"));
    line("Body", JsonFields.text(request, "body"));
  }

  private String time(JsonObject object, String name) {
    return object.containsKey(name)
        ? TimeText.local(JsonFields.instant(object, name), terminal.zone())
        : "";
  }

  private void line(String title, String text) {
    if (!text.isBlank()) {
      terminal.show("%-14s%s".formatted(title + ":", text));
    }
  }
}
