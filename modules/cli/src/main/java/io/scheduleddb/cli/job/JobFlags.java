package io.scheduleddb.cli.job;

import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.TimeArgument;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.TextFile;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The options that define a job, and the fields that they set.
final class JobFlags {
  /// The options whose values are copied to a field unchanged.
  private static final Map<String, String> FIELDS = new LinkedHashMap<>();

  static {
    FIELDS.put("--name", "name");
    FIELDS.put("--cron", "cron_expression");
    FIELDS.put("--every", "interval");
    FIELDS.put("--fixed-delay", "fixed_delay");
    FIELDS.put("--rrule", "rrule");
    FIELDS.put("--at", "timestamp");
    FIELDS.put("--in", "delay");
    FIELDS.put("--after-outcome", "after_outcome");
    FIELDS.put("--zone", "time_zone");
    FIELDS.put("--url", "webhook_url");
    FIELDS.put("--method", "webhook_method");
    FIELDS.put("--queue", "queue");
    FIELDS.put("--unique-key", "unique_key");
    FIELDS.put("--unique-for", "unique_for");
    FIELDS.put("--unique-release", "unique_release");
    FIELDS.put("--timeout", "timeout");
    FIELDS.put("--handler", "handler");
    FIELDS.put("--completion", "completion");
    FIELDS.put("--work-timeout", "work_timeout");
    FIELDS.put("--heartbeat-timeout", "heartbeat_timeout");
    FIELDS.put("--on-failure", "on_failure");
    FIELDS.put("--on-success", "on_success");
  }

  private static final List<String> SCHEDULES =
      List.of(
          "--at", "--in", "--every", "--fixed-delay", "--cron", "--rrule", "--after", "--manual");

  private JobFlags() {}

  static CommandBuilder on(CommandBuilder command) {
    return command
        .option("--name", "TEXT", "display name")
        .option("--cron", "EXPRESSION", "run on a cron schedule, such as '0 9 * * MON-FRI'")
        .option("--every", "DURATION", "run at a fixed interval, such as 15m")
        .option("--fixed-delay", "DURATION", "run this long after each execution has ended")
        .option("--rrule", "RULE", "run on an RFC 5545 recurrence rule")
        .option(
            "--at",
            "TIME",
            "run once at this time; without an offset, it is in --zone or your time zone")
        .option("--in", "DURATION", "run once after this delay")
        .options("--after", "ID", "run after this job has ended; --in adds a delay; repeatable")
        .option(
            "--after-outcome",
            "OUTCOME",
            "required outcome of the --after jobs: completed (default), failed, upstream_failed or any")
        .flag("--manual", "run only when triggered")
        .option("--zone", "ZONE", "time zone of the schedule, such as Europe/Berlin")
        .option("--url", "URL", "URL to call")
        .option(
            "--method",
            "METHOD",
            "HTTP method: GET, POST, PUT, PATCH, DELETE or HEAD (default: POST)")
        .options("--header", "NAME=VALUE", "request header; repeatable")
        .option(
            "--payload", "JSON", "JSON payload for the receiver, or @FILE to read it from a file")
        .option(
            "--body-file",
            "FILE",
            "file to send byte for byte as the request body, instead of a payload")
        .option("--queue", "NAME", "queue whose limits apply to the job")
        .option("--unique-key", "KEY", "create no job while an unfinished one has this key")
        .option("--unique-for", "DURATION", "keep --unique-key for at least this long")
        .option("--unique-release", "EVENT", "free --unique-key when finished, started or failed")
        .option("--timeout", "DURATION", "timeout for each attempt")
        .option("--handler", "NAME", "handler that a worker of --queue runs, instead of --url")
        .option(
            "--completion",
            "MODE",
            "how the receiver reports the result: response (default) or callback")
        .option("--work-timeout", "DURATION", "maximum duration of a lease (default: 1h)")
        .option(
            "--heartbeat-timeout",
            "DURATION",
            "time without a heartbeat after which a lease expires (default: 1m for workers)")
        .option("--on-failure", "URL", "URL to notify when the job fails")
        .option("--on-success", "URL", "URL to notify after each successful execution")
        .options("--label", "KEY=VALUE", "job label; repeatable")
        .options(
            "--set",
            "FIELD=VALUE",
            "set any job field, such as retry.give_up_after=1h; repeatable");
  }

  /// Rejects a job that is defined only by options and has no schedule.
  static void requireSchedule(Invocation invocation) {
    if (invocation.options("--set").isEmpty() && SCHEDULES.stream().noneMatch(invocation::has)) {
      throw CliException.usage("missing schedule: specify one of " + String.join(", ", SCHEDULES));
    }
  }

  /// Returns `base` with the options applied on top of it.
  static JsonObject over(JsonObject base, Invocation invocation) {
    JsonObjectBuilder job = JsonDocuments.JSON.createObjectBuilder(base);
    FIELDS.forEach((option, field) -> {
      String value = invocation.option(option);
      if (value != null) {
        job.add(field, value);
      }
    });
    if (invocation.has("--after")) {
      List<String> ids =
          invocation.options("--after").stream()
              .flatMap(each -> Stream.of(each.split(",", -1)))
              .map(JobIds::of)
              .toList();
      job.add("after", JsonDocuments.JSON.createArrayBuilder(ids));
    }
    if (invocation.has("--manual")) {
      job.add("manual", true);
    }
    String at = invocation.option("--at");
    if (at != null && !base.containsKey("time_zone") && invocation.option("--zone") == null) {
      job.add("timestamp", TimeArgument.inZoneOfUser(at, invocation));
    }
    String payload = invocation.option("--payload");
    if (payload != null) {
      job.add("payload", payload(payload, invocation));
    }
    String body = invocation.option("--body-file");
    if (body != null) {
      byte[] bytes = TextFile.bytes(body, invocation.terminal());
      job.add("payload_base64", Base64.getEncoder().encodeToString(bytes));
    }
    JsonValue result = job.build();
    result = merged(result, "webhook_headers", invocation.options("--header"), "--header");
    result = merged(result, "labels", invocation.options("--label"), "--label");
    for (String each : invocation.options("--set")) {
      result = patched(withRuleAsObject(result.asJsonObject(), each), each);
    }
    return result.asJsonObject();
  }

  /// Converts a notification rule that is written as a plain URL to an object, so that the URL is
  /// kept when another field of the rule is set.
  private static JsonValue withRuleAsObject(JsonObject job, String pair) {
    for (String rule : List.of("on_failure", "on_success")) {
      if (pair.startsWith(rule + ".") && job.get(rule) instanceof JsonString url) {
        return merged(job, List.of(rule, "url"), url);
      }
    }
    return job;
  }

  static JsonValue payload(String argument, Invocation invocation) {
    return json("--payload", argument, invocation);
  }

  /// Parses the argument of an option that takes JSON or `@FILE`.
  static JsonValue json(String option, String argument, Invocation invocation) {
    if (argument.startsWith("@")) {
      String file = argument.substring(1);
      return JsonDocuments.read(TextFile.read(file, invocation.terminal()), file);
    }
    return JsonDocuments.read(argument, option);
  }

  private static JsonValue merged(JsonValue job, String field, List<String> pairs, String option) {
    JsonValue merged = job;
    for (String pair : pairs) {
      merged = merged(merged, List.of(field, name(pair, option)), text(value(pair)));
    }
    return merged;
  }

  private static String name(String pair, String option) {
    int equals = pair.indexOf('=');
    if (equals < 1) {
      throw CliException.usage(option + ": \"" + pair + "\" must have the form NAME=VALUE");
    }
    return pair.substring(0, equals);
  }

  private static String value(String pair) {
    return pair.substring(pair.indexOf('=') + 1);
  }

  private static JsonValue text(String value) {
    return JsonDocuments.JSON.createValue(value);
  }

  /// Applies a `--set` pair such as `retry.max_attempts=3`. A value that is not valid JSON is
  /// treated as a string.
  private static JsonValue patched(JsonValue job, String pair) {
    List<String> path = List.of(name(pair, "--set").split("\\."));
    String value = value(pair);
    JsonValue read;
    try {
      read = JsonDocuments.read(value, "--set");
    } catch (CliException e) {
      read = text(value);
    }
    return merged(job, path, read);
  }

  private static JsonValue merged(JsonValue job, List<String> path, @Nullable JsonValue value) {
    JsonValue patch = value;
    for (String name : path.reversed()) {
      patch = JsonDocuments.JSON.createObjectBuilder().add(name, patch).build();
    }
    return JsonDocuments.JSON.createMergePatch(patch).apply(job);
  }
}
