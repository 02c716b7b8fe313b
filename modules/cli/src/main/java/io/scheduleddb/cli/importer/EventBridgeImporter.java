package io.scheduleddb.cli.importer;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Imports Amazon EventBridge Scheduler schedules from the output of `aws scheduler get-schedule`.
/// Their targets are ARNs rather than URLs, so the supported targets become AWS CLI commands.
final class EventBridgeImporter {
  private static final Pattern EXPRESSION = Pattern.compile("(cron|rate|at)\\((.*)\\)");

  private static final Pattern RATE = Pattern.compile("(\\d+)\\s+(minute|hour|day)s?");

  private final CommandTarget target;
  private final ImportResult result = new ImportResult();

  EventBridgeImporter(CommandTarget target) {
    this.target = target;
  }

  ImportResult read(List<JsonValue> documents) {
    result.importEach(
        documents, schedule -> "schedule " + JsonFields.text(schedule, "Name"), this::add);
    return result;
  }

  private void add(JsonObject schedule, String origin) {
    if (JsonFields.text(schedule, "State").equals("DISABLED")) {
      throw CliException.badData("it is disabled");
    }
    String given = JsonFields.text(schedule, "ScheduleExpressionTimezone");
    String zone = given.isEmpty() ? "UTC" : given;
    String times = JsonFields.text(schedule, "ScheduleExpression");
    JsonObject when = when(times, zone);
    String command = command(JsonFields.object(schedule, "Target"));
    if (target.url() == null) {
      throw CliException.badData(CommandTarget.MISSING);
    }
    String id = result.id(JsonFields.text(schedule, "Name"));
    result.run(
        id, command, JsonFields.text(JsonFields.object(schedule, "Target"), "Input"), Map.of());
    List<String> notes = new ArrayList<>();
    JsonObjectBuilder job = JsonDocuments.JSON.createObjectBuilder().add("id", id);
    JsonDocuments.add(job, "description", JsonFields.text(schedule, "Description"));
    when.forEach(job::add);
    job.add("overlap_policy", "allow");
    JsonDocuments.add(job, "start_date", JsonFields.text(schedule, "StartDate"));
    JsonDocuments.add(job, "last_date", JsonFields.text(schedule, "EndDate"));
    if (when.containsKey("interval") && !schedule.containsKey("StartDate")) {
      notes.add("its interval counts from now, not from when the schedule was created");
    }
    long window =
        JsonFields.number(
            JsonFields.object(schedule, "FlexibleTimeWindow"), "MaximumWindowInMinutes");
    if (window > 0) {
      job.add("jitter", window + "m");
    }
    retry(JsonFields.object(JsonFields.object(schedule, "Target"), "RetryPolicy"), job);
    target.fields(id).forEach(job::add);
    result.add(new ImportedJob(origin, job.build(), times, zone, notes));
  }

  private static JsonObject when(String times, String zone) {
    Matcher parts = EXPRESSION.matcher(times.strip());
    JsonObjectBuilder when = JsonDocuments.JSON.createObjectBuilder();
    if (!parts.matches()) {
      throw CliException.badData("\"" + times + "\" is not a valid EventBridge expression");
    }
    String inner = parts.group(2).strip();
    switch (parts.group(1)) {
      case "cron" ->
          // Quartz has the same fields, preceded by seconds.
          when.add("cron_expression", "0 " + inner)
              .add("cron_dialect", "quartz")
              .add("time_zone", zone);
      case "at" -> when.add("timestamp", inner).add("time_zone", zone);
      default -> {
        Matcher rate = RATE.matcher(inner);
        if (!rate.matches()) {
          throw CliException.badData("\"" + times + "\" is not a valid rate expression");
        }
        // A day is 24 hours, regardless of daylight saving time.
        long hours = rate.group(2).equals("day") ? 24 : 1;
        String unit = rate.group(2).equals("minute") ? "m" : "h";
        when.add("interval", Long.parseLong(rate.group(1)) * hours + unit);
      }
    }
    return when.build();
  }

  private static void retry(JsonObject policy, JsonObjectBuilder job) {
    if (policy.containsKey("MaximumRetryAttempts")) {
      long attempts = Math.min(100, 1 + JsonFields.number(policy, "MaximumRetryAttempts"));
      JsonObjectBuilder retry =
          JsonDocuments.JSON.createObjectBuilder().add("max_attempts", attempts);
      if (policy.containsKey("MaximumEventAgeInSeconds")) {
        retry.add("max_age", JsonFields.number(policy, "MaximumEventAgeInSeconds") + "s");
      }
      job.add("retry", retry);
    }
  }

  /// Returns the AWS CLI command that invokes a target. It reads the schedule's input from standard
  /// input.
  private static String command(JsonObject called) {
    String arn = JsonFields.text(called, "Arn");
    String[] parts = arn.split(":", 6);
    @Nullable String command =
        switch (parts.length > 5 ? parts[2] : "") {
          case "lambda" ->
              "aws lambda invoke --function-name "
                  + arn
                  + " --cli-binary-format raw-in-base64-out --payload \"$(cat)\" /dev/stdout";
          case "states" ->
              "aws stepfunctions start-execution --state-machine-arn "
                  + arn
                  + " --input \"$(cat)\"";
          case "sns" -> "aws sns publish --topic-arn " + arn + " --message \"$(cat)\"";
          case "sqs" ->
              "aws sqs send-message --queue-url https://sqs.%s.amazonaws.com/%s/%s"
                      .formatted(parts[3], parts[4], parts[5])
                  + " --message-body \"$(cat)\"";
          default -> null;
        };
    if (command == null || !arn.matches("[\\w:./-]+")) {
      throw CliException.badData(
          "its target " + arn + " is not a supported Lambda, Step Functions, SNS or SQS ARN");
    }
    return command;
  }
}
