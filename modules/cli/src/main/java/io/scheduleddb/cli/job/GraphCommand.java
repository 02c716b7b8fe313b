package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.TimeArgument;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// `jobs graph`, which prints the jobs that are connected by dependencies.
final class GraphCommand {
  private static final int MAX_NAMES = 5;

  private GraphCommand() {}

  static CommandSpec command() {
    return CommandBuilder.named("graph", "Show a job's dependency graph and the status of a run.")
        .arguments("ID", "any job of the graph", 1, 1)
        .option("--at", "TIME", "scheduled time of the run (default: the newest run)")
        .printing()
        .examples("scheduled-db jobs graph nightly-export")
        .runsAgainstServer(GraphCommand::run);
  }

  private static int run(Invocation invocation) {
    String id = JobIds.of(invocation.arguments().getFirst());
    String at = invocation.option("--at");
    RequestUrl url =
        RequestUrl.of("jobs", id, "graph")
            .with("scheduled_at", at == null ? null : TimeArgument.inZoneOfUser(at, invocation));
    JsonObject graph = invocation.server().get(url).body();
    Terminal terminal = invocation.terminal();
    if (!invocation.format().isTable()) {
      ResultPrinter.document(invocation.format(), graph, terminal.out());
      return 0;
    }
    Instant run = JsonFields.instant(graph, "scheduled_at");
    if (run != null) {
      terminal.show("Run of " + TimeText.local(run, terminal.zone()));
    }
    ResultPrinter printer = invocation.printer(listing());
    JsonFields.objects(graph, "jobs").forEach(printer::add);
    printer.flush();
    if (JsonFields.isTrue(graph, "truncated")) {
      terminal.say("The graph has more jobs than are shown.");
    }
    return 0;
  }

  private static Listing listing() {
    return new Listing(
        "jobs",
        "id",
        List.of(
            TableColumn.field("ID", "id"),
            TableColumn.field("STATE", "state"),
            TableColumn.of("AFTER", GraphCommand::after),
            TableColumn.of(
                "DETAILS",
                job ->
                    job.containsKey("waiting_for")
                        ? "waiting for " + names(job, "waiting_for")
                        : JsonFields.text(job, "reason"))));
  }

  /// Describes a job's predecessors, such as `a, b (any)`.
  static String after(JsonObject job) {
    String outcome = JsonFields.text(job, "after_outcome");
    return names(job, "after")
        + (outcome.isEmpty() || outcome.equals("completed") ? "" : " (" + outcome + ")");
  }

  private static String names(JsonObject job, String field) {
    List<String> names = JobDocuments.names(job, field);
    String shown = String.join(", ", names.subList(0, Math.min(MAX_NAMES, names.size())));
    return names.size() > MAX_NAMES
        ? shown + " and " + (names.size() - MAX_NAMES) + " more"
        : shown;
  }
}
