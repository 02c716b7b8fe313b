package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// `queues list`, `workers`, `pause`, `resume` and `delete`.
final class QueueCommands {
  private static final Listing QUEUES =
      new Listing(
          "queues",
          "name",
          List.of(
              TableColumn.field("NAME", "name"),
              TableColumn.of(
                  "STATUS", queue -> JsonFields.isTrue(queue, "paused") ? "paused" : "open"),
              TableColumn.field("WAITING", "waiting"),
              TableColumn.of("RETRYING", QueueCommands::retrying),
              TableColumn.field("IN-FLIGHT", "in_flight"),
              TableColumn.field("CONCURRENCY", "concurrency"),
              TableColumn.of("RATE", queue -> Limits.rate(queue, "rate")),
              TableColumn.field("LEASED", "leased"),
              TableColumn.of("WORKERS", QueueCommands::workerCount),
              TableColumn.of("ORDER", QueueCommands::order),
              TableColumn.of("KEY-RATE", queue -> Limits.rate(queue, "key_rate")),
              TableColumn.field("REASON", "reason")));

  private QueueCommands() {}

  static List<CommandSpec> all() {
    return List.of(
        CommandBuilder.named("list", "List queues with their limits and waiting executions.")
            .ofAllNamespaces()
            .printing()
            .runsAgainstServer(QueueCommands::list),
        CommandBuilder.named("workers", "List the workers that poll a queue or hold its leases.")
            .arguments("NAME", "queue name", 1, 1)
            .printing()
            .runsAgainstServer(QueueCommands::workers),
        BacklogCommands.explain(),
        BacklogCommands.stats(),
        QueueSetCommand.command(),
        CommandBuilder.named("pause", "Pause a queue. No calls start until it is resumed.")
            .arguments("NAME", "queue name", 1, 1)
            .option("--reason", "TEXT", "reason for the pause, shown with the queue")
            .runsAgainstServer(invocation -> control("pause", "paused", invocation)),
        CommandBuilder.named("resume", "Resume a paused queue.")
            .arguments("NAME", "queue name", 1, 1)
            .runsAgainstServer(invocation -> control("resume", "resumed", invocation)),
        BacklogCommands.empty(),
        CommandBuilder.named(
                "delete", "Delete a queue's limits and pause. Its waiting jobs then run.")
            .arguments("NAME", "queue name", 1, 1)
            .runsAgainstServer(DeleteAction.of("queues", "queue")));
  }

  private static int list(Invocation invocation) {
    // Only `explain` counts the retries, but `apply` rejects its fields in an export.
    RequestUrl url =
        RequestUrl.of("queues").with("explain", invocation.format().isTable() ? true : null);
    return invocation.list(QUEUES, url, Long.MAX_VALUE, "No queues found.");
  }

  private static String retrying(JsonObject queue) {
    boolean isComplete = queue.getBoolean("retrying_complete", true);
    return JsonFields.number(queue, "retrying") + (isComplete ? "" : "+");
  }

  private static boolean isFair(JsonObject queue) {
    return JsonFields.text(queue, "order").equals("fair");
  }

  private static String order(JsonObject queue) {
    return JsonFields.isTrue(queue, "strict_priority")
        ? "priority," + (isFair(queue) ? "fair" : "oldest")
        : JsonFields.text(queue, "order");
  }

  private static String workerCount(JsonObject queue) {
    return queue.containsKey("workers")
        ? Integer.toString(JsonFields.objects(queue, "workers").size())
        : "";
  }

  private static int workers(Invocation invocation) {
    Instant now = invocation.terminal().now();
    List<TableColumn> columns =
        List.of(
            TableColumn.field("WORKER", "worker"),
            TableColumn.field("LEASED", "leased"),
            TableColumn.of(
                "LAST-SEEN", row -> TimeText.since(now, JsonFields.instant(row, "last_seen"))),
            TableColumn.of("HANDLERS", row -> JsonFields.list(row, "handlers")));
    RequestUrl url = RequestUrl.of("queues", invocation.arguments().getFirst());
    List<JsonObject> workers = JsonFields.objects(invocation.server().get(url).body(), "workers");
    try (ResultPrinter printer = invocation.printer(new Listing("workers", "worker", columns))) {
      workers.forEach(printer::add);
    }
    if (workers.isEmpty()) {
      invocation.terminal().say("No workers found.");
    }
    return 0;
  }

  private static int control(String verb, String done, Invocation invocation) {
    String name = invocation.arguments().getFirst();
    JsonObjectBuilder body = JsonDocuments.JSON.createObjectBuilder();
    if (verb.equals("pause") && invocation.option("--reason") != null) {
      body.add("reason", invocation.option("--reason", ""));
    }
    invocation.server().send("POST", RequestUrl.of("queues", name, verb), body.build());
    invocation.terminal().out().println("queue/" + name + " " + done);
    return 0;
  }
}
