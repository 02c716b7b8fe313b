package io.scheduleddb.cli.job;

import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.OutputFormat;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;

/// Prints the steps and waits of an execution.
final class StepTable {
  private static final List<String> CHILD_STATES =
      List.of(
          "completed", "failed", "timeout", "cancelled", "missed", "skipped", "unknown", "open");

  private final JsonObject execution;
  private final Terminal terminal;
  private final CallStates calls;

  /// @param execution the execution together with its `steps`
  StepTable(JsonObject execution, Terminal terminal) {
    this.execution = execution;
    this.terminal = terminal;
    this.calls = new CallStates(execution);
  }

  void print(OutputFormat format) {
    List<JsonObject> steps = JsonFields.objects(execution, "steps");
    if (steps.isEmpty()) {
      return;
    }
    terminal.out().println();
    Listing listing =
        new Listing(
            "steps",
            "name",
            List.of(
                TableColumn.of("STEP", StepTable::name),
                TableColumn.field("KIND", "kind"),
                TableColumn.of("STARTED", step -> time(step, "started_at")),
                TableColumn.of("DURATION", this::duration),
                TableColumn.of(
                    "STATE",
                    step -> Objects.requireNonNullElseGet(calls.of(step), () -> state(step)))));
    try (ResultPrinter printer = new ResultPrinter(format, terminal, listing)) {
      steps.forEach(printer::add);
    }
    if (steps.stream().anyMatch(step -> JsonFields.number(step, "total") > 0)) {
      terminal.show(
          "List the children with: scheduled-db jobs list --parent "
              + JsonFields.text(execution, "execution_id"));
    }
  }

  private static String name(JsonObject step) {
    return JsonFields.text(step, "name")
        + (step.containsKey("use") ? " (use " + JsonFields.number(step, "use") + ")" : "");
  }

  /// A failure is stored only when the handler continues, so its duration is unknown.
  private static boolean isFailure(JsonObject step) {
    return JsonFields.text(step, "kind").equals("failure");
  }

  private boolean isAbandoned(JsonObject step) {
    return execution.containsKey("outcome") && !JsonFields.isTrue(step, "done");
  }

  private String duration(JsonObject step) {
    if (isFailure(step) || isAbandoned(step) || calls.isLeftOver(step)) {
      return "";
    }
    Instant start = JsonFields.instant(step, "started_at");
    Instant end = JsonFields.instant(step, "ended_at");
    return start == null || end == null
        ? TimeText.since(terminal.now(), start)
        : TimeText.milliseconds(Duration.between(start, end).toMillis());
  }

  private String state(JsonObject step) {
    if (isFailure(step)) {
      return "failed";
    }
    if (!step.containsKey("total")) {
      if (JsonFields.isTrue(step, "timed_out")) {
        return "timed out";
      }
      if (isAbandoned(step)) {
        return "not finished";
      }
      return JsonFields.isTrue(step, "done") ? "done" : "until " + time(step, "until");
    }
    StringJoiner counts = new StringJoiner(", ").setEmptyValue("no children");
    for (String state : CHILD_STATES) {
      if (JsonFields.number(step, state) > 0) {
        counts.add(JsonFields.number(step, state) + " " + state);
      }
    }
    return counts + (JsonFields.isTrue(step, "timed_out") ? " (timed out)" : "");
  }

  private String time(JsonObject step, String name) {
    return step.containsKey(name)
        ? TimeText.local(JsonFields.instant(step, name), terminal.zone())
        : "";
  }
}
