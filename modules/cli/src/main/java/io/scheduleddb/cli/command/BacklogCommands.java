package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.CursorSteps;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.job.AffectedText;
import io.scheduleddb.cli.job.KeyFilters;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.TableColumn.Role;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import picocli.CommandLine.Model.CommandSpec;

/// `queues explain`, `stats` and `empty`.
final class BacklogCommands {
  private static final Listing STATISTICS =
      new Listing(
          "handlers",
          "handler",
          List.of(
              TableColumn.field("QUEUE", "queue"),
              TableColumn.field("HANDLER", "handler"),
              TableColumn.field("ATTEMPTS", "calls"),
              TableColumn.field("FAILED", "failed_calls"),
              TableColumn.of("FAILURE-RATE", BacklogCommands::failureRate),
              duration("TOOK-P50", "response_time_p50_ms"),
              duration("TOOK-P99", "response_time_p99_ms"),
              duration("WAIT-P50", "queue_wait_p50_ms"),
              duration("WAIT-P99", "queue_wait_p99_ms")));
  private static final Listing OBSTACLES =
      new Listing(
          "obstacles",
          "code",
          List.of(
              TableColumn.field("CAUSE", "code"),
              TableColumn.field("EXPLANATION", "text").as(Role.PROSE)));

  private BacklogCommands() {}

  static CommandSpec explain() {
    return CommandBuilder.named(
            "explain", "Explain why a queue's executions wait, and list its key overrides.")
        .arguments("NAME", "queue name", 1, 1)
        .printing()
        .runsAgainstServer(BacklogCommands::printObstacles);
  }

  static CommandSpec stats() {
    return CommandBuilder.named(
            "stats", "Show each handler's failures, and its durations and queue waits per pass.")
        .arguments("NAME", "queue name (default: all queues)", 0, 1)
        .option("--handler", "NAME", "filter by handler")
        .option("--range", "PERIOD", "1h (default), 6h, 24h, 7d or 30d")
        .ofAllNamespaces()
        .printing()
        .runsAgainstServer(BacklogCommands::printStatistics);
  }

  static CommandSpec empty() {
    return KeyFilters.on(
            CommandBuilder.named(
                "empty", "Cancel a queue's waiting executions, and keep the schedules."))
        .arguments("NAME", "queue name", 1, 1)
        .option("--handler", "NAME", "cancel only the executions of this handler")
        .option("--reason", "TEXT", "reason to record")
        .flag("--dry-run", "show how many executions would be cancelled")
        .examples("scheduled-db queues empty newsletter --dry-run")
        .runsAgainstServer(BacklogCommands::cancelWaiting);
  }

  private static TableColumn duration(String title, String field) {
    return TableColumn.of(
        title,
        row -> row.containsKey(field) ? TimeText.milliseconds(JsonFields.number(row, field)) : "");
  }

  private static String failureRate(JsonObject row) {
    long calls = JsonFields.number(row, "calls");
    return calls == 0
        ? ""
        : String.format(
            Locale.ROOT, "%.1f%%", 100.0 * JsonFields.number(row, "failed_calls") / calls);
  }

  private static int printObstacles(Invocation invocation) {
    RequestUrl url =
        RequestUrl.of("queues", invocation.arguments().getFirst()).with("explain", true);
    JsonObject queue = invocation.server().get(url).body();
    print(withKeysInObstacle(queue), OBSTACLES, "Nothing is holding the queue back.", invocation);
    if (invocation.format().isTable() && !JsonFields.objects(queue, "keys").isEmpty()) {
      printKeys(queue, invocation);
    }
    if (invocation.format().isTable() && queue.containsKey(KeyOverrideText.FIELD)) {
      invocation.terminal().out().println();
      print(KeyOverrideText.rows(queue), KeyOverrideText.LISTING, "", invocation);
    }
    if (queue.containsKey("sleeping")) {
      invocation
          .terminal()
          .say(CountText.of(JsonFields.number(queue, "sleeping"), "execution") + " sleeping");
    }
    return 0;
  }

  /// Adds the largest keys to the obstacle that they explain, because JSON output is only that
  /// list.
  private static JsonObject withKeysInObstacle(JsonObject queue) {
    JsonArrayBuilder obstacles = JsonDocuments.JSON.createArrayBuilder();
    for (JsonObject obstacle : JsonFields.objects(queue, "obstacles")) {
      JsonObjectBuilder copy = JsonDocuments.JSON.createObjectBuilder(obstacle);
      if (JsonFields.text(obstacle, "code").equals("keys") && queue.containsKey("keys")) {
        copy.add("keys", queue.get("keys"));
      }
      obstacles.add(copy);
    }
    return JsonDocuments.JSON.createObjectBuilder().add("obstacles", obstacles).build();
  }

  private static void printKeys(JsonObject queue, Invocation invocation) {
    Terminal terminal = invocation.terminal();
    Listing keys =
        new Listing(
            "keys",
            "key",
            List.of(
                TableColumn.of(
                    "KEY", key -> KeyOverrideText.quotedIfPadded(JsonFields.text(key, "key"))),
                TableColumn.field("WAITING", "waiting"),
                TableColumn.of(
                    "OLDEST",
                    key ->
                        TimeText.since(terminal.now(), JsonFields.instant(key, "waiting_since"))),
                TableColumn.of(
                    "HELD-FOR",
                    key -> TimeText.until(terminal.now(), JsonFields.instant(key, "held_until")))));
    terminal.out().println();
    print(queue, keys, "", invocation);
    if (!JsonFields.isTrue(queue, "keys_complete")) {
      terminal.say("The queue is too long to examine all of its keys.");
    }
  }

  private static int printStatistics(Invocation invocation) {
    RequestUrl url =
        RequestUrl.of("executions", "stats", "handlers")
            .withAll("queue", invocation.arguments())
            .with("handler", invocation.option("--handler"))
            .with("range", invocation.option("--range"));
    JsonObject response = invocation.server().get(url).body();
    print(response, STATISTICS, "No attempts in this period.", invocation);
    if (!JsonFields.isTrue(response, "complete")) {
      invocation.terminal().say("There are too many handlers to show them all.");
    }
    return 0;
  }

  private static void print(
      JsonObject response, Listing listing, String emptyMessage, Invocation invocation) {
    List<JsonObject> rows = JsonFields.objects(response, listing.name());
    try (ResultPrinter printer = invocation.printer(listing)) {
      rows.forEach(printer::add);
    }
    if (rows.isEmpty()) {
      invocation.terminal().say(emptyMessage);
    }
  }

  private static int cancelWaiting(Invocation invocation) {
    boolean dryRun = invocation.has("--dry-run");
    String reason = invocation.option("--reason");
    JsonObject body =
        reason == null
            ? JsonObject.EMPTY_JSON_OBJECT
            : JsonDocuments.JSON.createObjectBuilder().add("reason", reason).build();
    RequestUrl url =
        KeyFilters.add(
                invocation, RequestUrl.of("queues", invocation.arguments().getFirst(), "empty"))
            .with("handler", invocation.option("--handler"))
            .with("dry_run", dryRun ? true : null);
    AffectedText affected = new AffectedText();
    ToLongFunction<String> sum =
        CursorSteps.sum(
            url,
            step -> affected.add(invocation.server().send("POST", step, body)),
            "cancelled",
            invocation.terminal());
    invocation
        .terminal()
        .out()
        .println(
            CountText.of(sum.applyAsLong("cancelled"), "execution")
                + (dryRun ? " would be cancelled" : " cancelled"));
    affected.print(invocation.terminal());
    if (sum.applyAsLong("recurring") > 0) {
      invocation
          .terminal()
          .say(
              "including "
                  + sum.applyAsLong("recurring")
                  + " of recurring jobs, which keep their schedules");
    }
    if (sum.applyAsLong("left") > 0) {
      invocation.terminal().say(sum.applyAsLong("left") + " skipped: no longer waiting");
    }
    return 0;
  }
}
