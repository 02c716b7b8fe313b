package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.ResultPrinter;
import jakarta.json.JsonObject;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// `jobs execution`, `jobs redeliver` and `jobs send-event`, which address one execution.
final class ExecutionCommands {
  private static final List<String> REDELIVERY_FLAGS =
      List.of("--resume", "--restart", "--failed-children", "--include-dependents");

  private ExecutionCommands() {}

  static CommandSpec show() {
    return CommandBuilder.named(
            "execution", "Show an execution's input, steps, attempts, stack trace and log.")
        .arguments("ID [TIME]", ExecutionArgument.HELP, 1, 4)
        .option("--attempt", "N", "the attempt to show in full (default: the last)")
        .printing()
        .examples(
            "scheduled-db jobs execution invoice-42",
            "scheduled-db jobs execution nightly-report@1798077600000",
            "scheduled-db jobs execution nightly-report '2026-12-24 02:00' --attempt 1")
        .runsAgainstServer(ExecutionCommands::print);
  }

  static CommandSpec redeliver() {
    return CommandBuilder.named("redeliver", "Run an execution again, with the same ID.")
        .arguments("ID [TIME]", ExecutionArgument.HELP, 1, 4)
        .flag("--resume", "continue from the last checkpoint instead of starting over")
        .flag("--restart", "discard the stored steps")
        .flag("--failed-children", "redeliver the unsuccessful children, and resume after them")
        .flag("--include-dependents", "also repeat the jobs that depend on it")
        .examples("scheduled-db jobs redeliver nightly-sync --failed-children")
        .runsAgainstServer(ExecutionCommands::send);
  }

  static CommandSpec sendEvent() {
    return CommandBuilder.named(
            "send-event", "Send an event to a handler that waits for it, now or later.")
        .arguments("ID NAME", "job or execution ID, and the name of the event", 2, 2)
        .option(
            "--value",
            "JSON",
            "value of the event, or @FILE to read it from a file (default: null)")
        .option(
            "--id",
            "ID",
            "ID of the event. Events with IDs queue up; without one, only a name's first is stored")
        .option(
            "--execution",
            "TIME",
            "scheduled time or ID of the execution; required with the ID of a recurring job")
        .examples(
            "scheduled-db jobs send-event refund-42 approval --value '{\"approved\":true}'",
            "scheduled-db jobs send-event invoice-7 payment --value 30 --id payment-2")
        .runsAgainstServer(ExecutionCommands::sendEvent);
  }

  private static int sendEvent(Invocation invocation) {
    String target = invocation.arguments().getFirst();
    boolean isExecution = ExecutionArgument.isId(target);
    if (isExecution && invocation.has("--execution")) {
      throw CliException.usage("specify an execution ID or --execution, not both");
    }
    String id = isExecution ? ExecutionArgument.ofId(target, invocation).job() : JobIds.of(target);
    String name = invocation.arguments().getLast();
    String time = isExecution ? target : invocation.option("--execution");
    String value = invocation.option("--value");
    var body = JsonDocuments.JSON.createObjectBuilder().add("name", name);
    if (value != null) {
      body.add("value", JobFlags.json("--value", value, invocation));
    }
    String eventId = invocation.option("--id");
    if (eventId != null) {
      body.add("id", eventId);
    }
    RequestUrl url =
        time == null
            ? RequestUrl.of("jobs", id, "events")
            : ExecutionArgument.at(id, time, invocation).url("events");
    boolean applied =
        JsonFields.isTrue(invocation.server().send("POST", url, body.build()).body(), "applied");
    String repeated =
        eventId == null
            ? "was sent before, and keeps its first value; to send another, give it an --id"
            : "with the ID \"%s\" was sent before; nothing changed".formatted(eventId);
    invocation
        .terminal()
        .show("job/%s: event \"%s\" %s".formatted(id, name, applied ? "sent" : repeated));
    return 0;
  }

  /// Cancels the execution that `jobs cancel` names by its ID. The job keeps its schedule.
  static int cancel(Invocation invocation) {
    if (invocation.arguments().size() > 1
        || JobFilters.anyPresent(invocation)
        || invocation.has("--dry-run")) {
      throw CliException.usage(
          "an execution ID cannot be used with other IDs, a filter or --dry-run");
    }
    ExecutionArgument target = ExecutionArgument.of(invocation);
    var body = JsonDocuments.JSON.createObjectBuilder();
    if (invocation.has("--reason")) {
      body.add("reason", invocation.required("--reason"));
    }
    JsonObject execution =
        invocation.server().send("POST", target.url("cancel"), body.build()).body();
    String outcome = JsonFields.text(execution, "outcome");
    String result =
        switch (outcome) {
          case "cancelled" -> outcome;
          case "" -> "is cancelled once its attempt ends";
          default -> "ended as " + outcome + " before it could be cancelled";
        };
    invocation
        .terminal()
        .show("job/%s: execution %s %s".formatted(target.job(), target.time(), result));
    return outcome.isEmpty() || outcome.equals("cancelled") ? 0 : CliException.REFUSED;
  }

  private static int print(Invocation invocation) {
    ExecutionArgument target = ExecutionArgument.of(invocation);
    long attempt = invocation.number("--attempt", 0);
    JsonObject execution =
        invocation
            .server()
            .get(target.url().with("attempt", invocation.option("--attempt")))
            .body();
    // Only worker jobs have an input, and only on servers that also have steps.
    if (execution.containsKey("input")) {
      var merged = JsonDocuments.JSON.createObjectBuilder(execution);
      invocation.server().get(target.url("steps")).body().forEach(merged::add);
      execution = merged.build();
    }
    if (invocation.format().isTable()) {
      new ExecutionDescription(invocation.terminal(), invocation.format())
          .print(execution, attempt);
    } else {
      ResultPrinter.document(invocation.format(), execution, invocation.terminal().out());
    }
    return 0;
  }

  private static int send(Invocation invocation) {
    ExecutionArgument target = ExecutionArgument.of(invocation);
    if (invocation.arguments().size() == 1
        && !ExecutionArgument.isId(invocation.arguments().getFirst())) {
      // The schedule may have moved on since the user saw the failure.
      String outcome = JsonFields.text(invocation.server().get(target.url()).body(), "outcome");
      if (outcome.equals("completed") || outcome.equals("skipped")) {
        throw CliException.usage(
            "the last execution of \"%s\" is %s; to run it anyway, specify its time, %s"
                .formatted(target.job(), outcome, target.time()));
      }
    }
    var options = JsonDocuments.JSON.createObjectBuilder();
    REDELIVERY_FLAGS.stream()
        .filter(invocation::has)
        .forEach(flag -> options.add(flag.substring(2).replace('-', '_'), true));
    boolean isPaused = isPaused(target, invocation);
    invocation.server().send("POST", target.url("redeliver"), options.build());
    invocation
        .terminal()
        .show("job/%s: execution %s redelivered".formatted(target.job(), target.time()));
    if (isPaused) {
      invocation
          .terminal()
          .say("It can't start until the job is resumed: scheduled-db jobs resume " + target.job());
    }
    if (invocation.has("--failed-children")) {
      invocation
          .terminal()
          .say("Steps stored after the group keep their values; --restart repeats all steps.");
    }
    return 0;
  }

  private static boolean isPaused(ExecutionArgument target, Invocation invocation) {
    try {
      return JsonFields.isTrue(
          invocation.server().get(RequestUrl.of("jobs", target.job())).body(), "paused");
    } catch (RefusedException e) {
      // A key may redeliver without being allowed to read.
      return false;
    }
  }
}
