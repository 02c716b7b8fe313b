package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CellText;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import java.util.List;

/// Prints a human-readable description of a job, with its next and most recent executions.
final class JobDescription {
  private static final int EXECUTIONS_SHOWN = 5;

  private final Invocation invocation;
  private final Terminal terminal;

  JobDescription(Invocation invocation) {
    this.invocation = invocation;
    this.terminal = invocation.terminal();
  }

  void print(JsonObject job) {
    String id = JsonFields.text(job, "id");
    line("Id", id);
    line("Namespace", JsonFields.text(job, "namespace"));
    line("Name", JsonFields.text(job, "name"));
    line("Description", JsonFields.text(job, "description"));
    line("Status", status(job));
    line("Retrying", PendingRetryText.describe(job, terminal));
    line("Schedule", JobListing.schedule(job));
    line("Except on", JsonFields.list(job, "exclude_calendars"));
    line(
        "Calls",
        JsonFields.text(job, "webhook_method") + " " + JsonFields.text(job, "webhook_url"));
    line("Queue", JsonFields.text(job, "queue"));
    line("Labels", JsonFields.pairs(job, "labels"));
    line("Created", TimeText.local(JsonFields.instant(job, "created_at"), terminal.zone()));
    next(id);
    history(id);
  }

  private static String status(JsonObject job) {
    String status = JsonFields.text(job, "status");
    String reason = JsonFields.text(job, "reason");
    return reason.isEmpty() ? status : status + ": " + reason;
  }

  private void line(String title, String text) {
    if (!text.isBlank()) {
      terminal.out().printf("%-13s%s%n", title + ":", CellText.clean(text.strip()));
    }
  }

  private void next(String id) {
    RequestUrl url = RequestUrl.of("jobs", id, "next").with("count", EXECUTIONS_SHOWN);
    List<JsonObject> next = JsonFields.objects(invocation.server().get(url).body(), "next");
    for (int i = 0; i < next.size(); i++) {
      String in = TimeText.until(terminal.now(), JsonFields.instant(next.get(i), "scheduled_at"));
      terminal
          .out()
          .printf(
              "%-13s%s   in %s%n",
              i == 0 ? "Next runs:" : "", JobReadCommands.localTime(next.get(i)), in);
    }
  }

  private void history(String id) {
    terminal.out().println();
    ResultPrinter printer =
        new ResultPrinter(
            invocation.format(), terminal.out(), JobListing.executions(terminal, false));
    RequestUrl url = RequestUrl.of("jobs", id, "executions");
    if (invocation.server().forEach(url, "executions", EXECUTIONS_SHOWN, printer::add) == 0) {
      terminal.out().println("No executions yet.");
    }
    printer.flush();
  }
}
