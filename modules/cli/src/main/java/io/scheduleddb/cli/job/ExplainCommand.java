package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.TimeArgument;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/// `jobs explain`, which accepts a time in any form that another command prints.
final class ExplainCommand {
  private ExplainCommand() {}

  static CommandSpec command() {
    return CommandBuilder.named("explain", "Explain why a job did or didn't run at a given time.")
        .arguments(
            "ID [TIME]",
            "execution ID; or job ID, and a time in the job's time zone or as another command"
                + " printed it (default: that of an open execution, or else of the last or the first one)",
            1,
            4)
        .printing()
        .examples(
            "scheduled-db jobs explain nightly-report '2026-12-24 02:00'",
            "scheduled-db jobs explain invoice-42")
        .runsAgainstServer(ExplainCommand::run);
  }

  private static int run(Invocation invocation) {
    List<String> words = invocation.arguments();
    String time = String.join(" ", words.subList(1, words.size()));
    JsonObject explanation;
    if (time.isEmpty() || ExecutionArgument.isId(words.getFirst())) {
      ExecutionArgument execution = ExecutionArgument.of(invocation);
      explanation = fetch(execution.job(), execution.time(), invocation);
    } else {
      explanation = explanation(JobIds.of(words.getFirst()), time, invocation);
    }
    if (invocation.format().isTable()) {
      print(explanation, invocation.terminal());
    } else {
      ResultPrinter.document(invocation.format(), explanation, invocation.terminal().out());
    }
    return 0;
  }

  /// Returns the scheduled time of an open execution, or else of the last or the first one.
  static String defaultTime(String id, Invocation invocation) {
    JsonObject status = invocation.server().get(RequestUrl.of("jobs", id, "status")).body();
    RequestUrl open = RequestUrl.of("executions").with("job", id).with("status", "open");
    List<JsonObject> executions = new ArrayList<>();
    invocation.server().forEach(open, "executions", 1, executions::add);
    return Stream.of(
            executions.isEmpty() ? "" : JsonFields.text(executions.getFirst(), "scheduled_at"),
            JsonFields.text(status, "scheduled_at"),
            JsonFields.text(status, "next_due"))
        .filter(time -> !time.isEmpty())
        .findFirst()
        .orElseThrow(() ->
            CliException.usage(
                "job \"%s\" has no execution and no scheduled time; specify a TIME, or see what it waits for with jobs graph"
                    .formatted(id)));
  }

  /// A time without an offset is in the job's time zone. However, users also copy times from
  /// tables, which show the user's zone. The user's zone is therefore used if the job is due at
  /// that time in the user's zone but not in the job's.
  private static JsonObject explanation(String id, String time, Invocation invocation) {
    String inJobZone = TimeArgument.ofJob(time, id, invocation);
    JsonObject explanation = fetch(id, inJobZone, invocation);
    String inUserZone = TimeArgument.inZoneOfUser(time, invocation);
    if (!TimeArgument.isLocal(time) || inUserZone.equals(inJobZone)) {
      return explanation;
    }
    JsonObject alternative = fetch(id, inUserZone, invocation);
    if (isNotDue(alternative)) {
      return explanation;
    }
    Terminal terminal = invocation.terminal();
    if (isNotDue(explanation)) {
      terminal.say(
          "The job isn't due at %s in its own time zone, so this explains that time in yours (%s)."
              .formatted(time, terminal.zone()));
      return alternative;
    }
    terminal.say(
        "This explains %s in the job's time zone. For that time in yours (%s), specify %s."
            .formatted(time, terminal.zone(), inUserZone));
    return explanation;
  }

  private static JsonObject fetch(String id, String at, Invocation invocation) {
    return invocation.server().get(RequestUrl.of("jobs", id, "explain").with("at", at)).body();
  }

  private static boolean isNotDue(JsonObject explanation) {
    return JsonFields.text(explanation, "verdict").equals("not_due");
  }

  private static void print(JsonObject explanation, Terminal terminal) {
    terminal.show(JsonFields.text(explanation, "summary"));
    JsonFields.objects(explanation, "reasons")
        .forEach(reason -> terminal.show("  - " + JsonFields.text(reason, "text")));
    List<JsonObject> failed = AttemptText.failed(JsonFields.object(explanation, "execution"));
    if (!failed.isEmpty()) {
      terminal.show("Last failed attempt:");
      AttemptText.print(failed.getLast(), terminal);
    }
    for (String neighbor : List.of("before", "after")) {
      if (explanation.containsKey(neighbor)) {
        String time = JobReadCommands.localTime(JsonFields.object(explanation, neighbor));
        terminal.show((neighbor.equals("before") ? "Last due before: " : "Next due: ") + time);
      }
    }
  }
}
