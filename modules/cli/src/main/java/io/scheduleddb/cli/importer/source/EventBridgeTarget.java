package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.CallUrl;
import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedCall;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.entry.ReceiverCommand;
import io.scheduleddb.cli.importer.entry.Retries;
import io.scheduleddb.cli.importer.entry.SourceFields;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Converts the target of an EventBridge schedule or rule, with its input and its retry policy.
final class EventBridgeTarget {
  private static final String TIME = "<aws.scheduler.scheduled-time>";
  private static final String EXECUTION = "<aws.scheduler.execution-id>";
  private static final String ARN = "<aws.scheduler.schedule-arn>";

  /// The context attributes of EventBridge Scheduler, with the receiver's variable for each.
  private static final Map<String, String> ATTRIBUTES =
      Map.of(
          TIME,
          "SCHEDULED_TIME",
          EXECUTION,
          "WEBHOOK_ID",
          "<aws.scheduler.attempt-number>",
          "SCHEDULED_ATTEMPT");

  private static final int DEFAULT_RETRIES = 185;
  private static final int DEFAULT_AGE_SECONDS = 86_400;

  private final ImportedJob job;
  private final ImportResult result;
  private final boolean rule;
  private final String scheduleArn;
  private final SourceFields target;

  EventBridgeTarget(SourceFields schedule, ImportedJob job, ImportResult result) {
    this.job = job;
    this.result = result;
    rule = isRule(schedule);
    scheduleArn = schedule.text("Arn");
    List<SourceFields> targets = schedule.objects(rule ? "Targets" : "Target");
    target = targets.isEmpty() ? schedule.object("Target") : targets.getFirst();
  }

  /// Returns whether an entry is a rule, as opposed to a schedule of EventBridge Scheduler.
  static boolean isRule(SourceFields entry) {
    return !entry.has("Target")
        && !entry.has("FlexibleTimeWindow")
        && !entry.peek("Arn").contains(":scheduler:");
  }

  /// @param url the URL to call instead of the target; may be empty
  void convert(String url) {
    target.ignore("Id", "RoleArn");
    if (url.isEmpty()) {
      invoke();
    } else {
      call(url);
    }
    SourceFields policy = target.object("RetryPolicy");
    job.retry(
        new Retries(
            policy.count("MaximumRetryAttempts", DEFAULT_RETRIES) + 1L,
            Duration.ofSeconds(1),
            // With this maximum backoff, a job's limit of 100 attempts lasts at least a day.
            Duration.ofMinutes(20),
            url.isEmpty() ? Retries.COMMAND_FAILURES : List.of("default"),
            Duration.ofSeconds(policy.count("MaximumEventAgeInSeconds", DEFAULT_AGE_SECONDS))));
  }

  private void invoke() {
    if (!target.has("Arn") && !rule) {
      throw CliException.badData(
          "Target.Arn is missing; use the whole output of aws scheduler get-schedule, or pass --url");
    }
    if (!target.has("Arn")) {
      throw CliException.badData(
          "the input has no target for it; add the output of aws events list-targets-by-rule after"
              + " that of describe-rule, or pass --url");
    }
    if (target.has("InputPath") || target.has("InputTransformer")) {
      throw CliException.badData("its input is computed by InputPath or InputTransformer");
    }
    String command = AwsCommands.of(target);
    boolean universal = target.peek("Arn").contains(":aws-sdk:");
    boolean task = target.peek("Arn").matches("arn:[^:]+:ecs:.*");
    if (task) {
      job.note("it succeeds when ECS accepts the request, even if the task fails or doesn't start");
    }
    String input =
        target.has("Input")
            ? AwsParameters.forCli(target.peek("Arn"), input())
            : universal || task ? "{}" : event();
    Map<String, String> placeholders = new TreeMap<>(ATTRIBUTES);
    placeholders
        .keySet()
        .removeIf(attribute -> !input.contains(attribute) || (rule && target.has("Input")));
    if (universal) {
      result.note("Universal targets run in the default region of the AWS CLI.");
      result.note(
          "The AWS CLI writes some acronyms in parameter names in uppercase, as in RoleARN. Only"
              + " common RDS and ECS names are converted, so check the input of each command.");
    }
    if (!placeholders.isEmpty()) {
      job.note(
          job.runner()
              + " fills in "
              + String.join(" and ", placeholders.keySet())
              + " for each execution");
    }
    job.run(
        new ReceiverCommand(command).input(input).placeholders(placeholders),
        "it invokes an AWS service");
    result.note(
        "The AWS CLI runs with the credentials of "
            + job.runner()
            + ", not with the target's role.");
  }

  private void call(String url) {
    target.ignore("Arn");
    if (!target.has("Arn")) {
      job.note("the input has no target for it, so the call has no body");
    }
    String input = input();
    if (input.contains("<aws.scheduler.")) {
      job.note(
          "the <aws.scheduler...> attributes in its input are not filled in; use the headers"
              + " Scheduled-Time, Scheduled-Attempt and webhook-id");
    }
    Map<String, String> headers =
        input.isEmpty() ? Map.of() : Map.of("Content-Type", "application/json");
    job.call(new ImportedCall("POST", CallUrl.parse(url), headers, input));
  }

  private String input() {
    String input = target.text("Input");
    if (input.contains(ARN) && scheduleArn.isEmpty()) {
      job.note(ARN + " is not filled in, because the input has no Arn");
    }
    return rule || scheduleArn.isEmpty() ? input : input.replace(ARN, scheduleArn);
  }

  /// Returns the event that EventBridge sends to a target without input.
  private String event() {
    String[] arn = target.peek("Arn").split(":", 6);
    job.note("it has no Input, so the target gets a reconstruction of the default event");
    return JsonDocuments.JSON
        .createObjectBuilder()
        .add("version", "0")
        .add("id", EXECUTION)
        .add("detail-type", "Scheduled Event")
        .add("source", rule ? "aws.events" : "aws.scheduler")
        .add("account", arn[4])
        .add("time", TIME)
        .add("region", arn[3])
        .add(
            "resources",
            JsonDocuments.JSON.createArrayBuilder(
                scheduleArn.isEmpty() ? List.of() : List.of(scheduleArn)))
        .add("detail", rule ? JsonValue.EMPTY_JSON_OBJECT : JsonDocuments.JSON.createValue("{}"))
        .build()
        .toString();
  }
}
