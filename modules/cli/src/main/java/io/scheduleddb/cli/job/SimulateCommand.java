package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.TimeArgument;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.DocumentFile;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.SourceValue;
import io.scheduleddb.cli.terminal.TableColumn;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// `simulate`, which shows what a job would do without making any calls.
public final class SimulateCommand {
  private static final Listing RUNS =
      new Listing(
          "occurrences",
          "scheduled_at",
          List.of(
              TableColumn.of("LOCAL-TIME", JobReadCommands::localTime),
              TableColumn.of(
                  "OUTCOME",
                  run -> run.containsKey("outcome") ? JsonFields.text(run, "outcome") : "open"),
              TableColumn.of(
                  "CALLS",
                  run ->
                      run.get("called_at") instanceof jakarta.json.JsonArray calls
                          ? String.valueOf(calls.size())
                          : "0"),
              TableColumn.field("REASON", "reason")));

  private SimulateCommand() {}

  public static CommandSpec command() {
    return JobFlags.on(
            CommandBuilder.named("simulate", "Simulate a job without making any calls.")
                .arguments("ID", "ID of a stored job; options override its fields", 0, 1))
        .option("-f, --file", "FILE", "JSON or YAML file with one job")
        .option("--from", "TIME", "start time, or a duration from now (default: now)")
        .option("--to", "TIME", "end time, or a duration from now (default: 7d)")
        .options("--outage", "FROM/TO", "period in which all nodes are down; repeatable")
        .option("--failures", "N", "number of initial calls that fail")
        .option("--response-time", "DURATION", "receiver's response time (default: 100ms)")
        .printing()
        .examples(
            "scheduled-db simulate nightly-report --to 30d",
            "scheduled-db simulate --every 1h --url http://example.com/ \\\n"
                + "--outage 2030-01-01T03:30/2030-01-01T06:10 --from 2030-01-01 --to 2030-01-02")
        .runsAgainstServer(SimulateCommand::run);
  }

  private static int run(Invocation invocation) {
    JsonObjectBuilder job =
        JsonDocuments.JSON.createObjectBuilder(JobFlags.over(base(invocation), invocation));
    String from = invocation.option("--from");
    if (from != null) {
      job.add("from", TimeArgument.future(from, invocation));
    }
    job.add("to", TimeArgument.future(invocation.option("--to", "7d"), invocation));
    outages(job, invocation);
    JsonObjectBuilder receiver = JsonDocuments.JSON.createObjectBuilder();
    if (invocation.has("--failures")) {
      receiver.add("failures", invocation.number("--failures", 1));
    }
    if (invocation.has("--response-time")) {
      receiver.add("response_time", invocation.option("--response-time", ""));
    }
    job.add("receiver", receiver);
    JsonObject response =
        invocation.server().send("POST", RequestUrl.of("simulate"), job.build()).body();
    if (!invocation.format().isTable()) {
      ResultPrinter.document(invocation.format(), response, invocation.terminal().out());
      return 0;
    }
    try (ResultPrinter printer = invocation.printer(RUNS)) {
      List<JsonObject> runs = JsonFields.objects(response, "occurrences");
      runs.forEach(printer::add);
      if (runs.isEmpty()) {
        invocation.terminal().say("The job would not run in this period.");
      }
    }
    end(response, invocation);
    return 0;
  }

  /// Explains why the simulation ended before the requested time, if it did.
  private static void end(JsonObject response, Invocation invocation) {
    String end = JsonFields.text(response, "end");
    if (!end.equals("complete")) {
      invocation
          .terminal()
          .say(
              "The simulation ended at "
                  + JsonFields.text(response, "until")
                  + (end.equals("over") ? ": the job finished." : ": it reached a limit."));
    }
  }

  private static JsonObject base(Invocation invocation) {
    String file = invocation.option("--file");
    if (!invocation.arguments().isEmpty()) {
      RequestUrl url = RequestUrl.of("jobs", JobIds.of(invocation.arguments().getFirst()));
      return JobDocuments.editable(invocation.server().get(url).body());
    }
    if (file == null) {
      return JsonValue.EMPTY_JSON_OBJECT;
    }
    List<SourceValue> documents = DocumentFile.parse(file, invocation.terminal());
    return JobDocuments.editable(DocumentFile.single(documents, file, "job").object("a job"));
  }

  private static void outages(JsonObjectBuilder job, Invocation invocation) {
    JsonArrayBuilder outages = JsonDocuments.JSON.createArrayBuilder();
    for (String each : invocation.options("--outage")) {
      String[] ends = each.split("/", 2);
      if (ends.length < 2) {
        throw CliException.usage("--outage: \"" + each + "\" must be FROM/TO");
      }
      outages.add(
          JsonDocuments.JSON
              .createObjectBuilder()
              .add("from", TimeArgument.future(ends[0], invocation))
              .add("to", TimeArgument.future(ends[1], invocation)));
    }
    job.add("outages", outages);
  }
}
