package io.scheduleddb.cli.importer;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Imports Dkron jobs from the response to `GET /v1/jobs`. Jobs with the `http` executor become
/// calls, and jobs with the `shell` executor become commands.
final class DkronImporter {
  private final String zone;
  private final CommandTarget target;
  private final ImportResult result = new ImportResult();

  /// @param zone the time zone of the Dkron servers
  DkronImporter(String zone, CommandTarget target) {
    this.zone = zone;
    this.target = target;
  }

  ImportResult read(List<JsonValue> documents) {
    result.importEach(documents, job -> "job " + JsonFields.text(job, "name"), this::add);
    return result;
  }

  private void add(JsonObject job, String origin) {
    if (JsonFields.isTrue(job, "disabled")) {
      throw CliException.badData("it is disabled");
    }
    if (!JsonFields.text(job, "parent_job").isEmpty()) {
      throw CliException.badData(
          "it runs after " + JsonFields.text(job, "parent_job") + " instead of on a schedule");
    }
    String given = JsonFields.text(job, "timezone");
    String timeZone = given.isEmpty() ? zone : given;
    String times = JsonFields.text(job, "schedule").strip();
    JsonObjectBuilder schedule = schedule(times, timeZone);
    List<String> notes = new ArrayList<>();
    if (times.contains("~")) {
      notes.add(
          "~ resolves to a different value than in Dkron, which derives it from the job name");
    }
    String id = result.id(JsonFields.text(job, "name"));
    JsonObjectBuilder imported = JsonDocuments.JSON.createObjectBuilder().add("id", id);
    JsonDocuments.add(imported, "name", JsonFields.text(job, "displayname"));
    schedule.build().forEach(imported::add);
    boolean forbidden = JsonFields.text(job, "concurrency").equals("forbid");
    imported.add("overlap_policy", forbidden ? "skip" : "allow");
    JsonDocuments.add(imported, "start_date", JsonFields.text(job, "starts_at"));
    JsonDocuments.add(imported, "last_date", JsonFields.text(job, "expires_at"));
    if (job.containsKey("retries")) {
      long attempts = 1 + JsonFields.number(job, "retries");
      imported.add("retry", JsonDocuments.JSON.createObjectBuilder().add("max_attempts", attempts));
    }
    call(job, id).forEach(imported::add);
    result.add(new ImportedJob(origin, imported.build(), times, timeZone, notes));
  }

  private static JsonObjectBuilder schedule(String times, String timeZone) {
    JsonObjectBuilder schedule = JsonDocuments.JSON.createObjectBuilder();
    String[] words = times.split("\\s+", 2);
    String rest = words.length > 1 ? words[1] : "";
    switch (words[0].toLowerCase(Locale.ROOT)) {
      case "@every" -> schedule.add("interval", rest);
      case "@at" -> schedule.add("timestamp", rest);
      case "@manually" -> throw CliException.badData("it runs only when triggered manually");
      case "@after" -> throw CliException.badData("@after is not supported");
      case "@minutely" -> schedule.add("cron_expression", "* * * * *").add("time_zone", timeZone);
      default -> cron(times, schedule).add("time_zone", timeZone);
    }
    return schedule;
  }

  /// Converts a cron expression. Dkron's six fields start with seconds. If both day fields are
  /// restricted, a day matches either one, as in five-field cron but unlike the `spring` dialect.
  private static JsonObjectBuilder cron(String times, JsonObjectBuilder schedule) {
    String[] fields = times.split("\\s+");
    if (fields.length != 6) {
      return schedule.add("cron_expression", times);
    }
    if (fields[0].equals("0")) {
      return schedule.add("cron_expression", times.replaceFirst("\\S+\\s+", ""));
    }
    boolean both = !fields[3].matches("[*?].*") && !fields[5].matches("[*?].*");
    if (both || times.contains("~")) {
      throw CliException.badData("\"" + times + "\" has no equivalent schedule");
    }
    return schedule.add("cron_expression", times).add("cron_dialect", "spring");
  }

  private JsonObject call(JsonObject job, String id) {
    JsonObject config = JsonFields.object(job, "executor_config");
    String executor = JsonFields.text(job, "executor");
    if (executor.equals("http")) {
      return http(config);
    }
    if (!executor.equals("shell")) {
      throw CliException.badData("its executor \"" + executor + "\" is not supported");
    }
    if (target.url() == null) {
      throw CliException.badData(CommandTarget.MISSING);
    }
    Map<String, String> environment = new LinkedHashMap<>();
    for (String each : JsonFields.text(config, "env").split(",")) {
      int equals = each.indexOf('=');
      if (equals > 0) {
        environment.put(each.substring(0, equals), each.substring(equals + 1));
      }
    }
    String command = JsonFields.text(config, "command");
    result.run(id, command, "", environment, JsonFields.text(config, "cwd"));
    return target.fields(id);
  }

  private static JsonObject http(JsonObject config) {
    JsonObjectBuilder call = JsonDocuments.JSON.createObjectBuilder();
    call.add("webhook_url", JsonFields.text(config, "url"));
    String method = JsonFields.text(config, "method");
    call.add("webhook_method", method.isEmpty() ? "GET" : method.toUpperCase(Locale.ROOT));
    JsonObjectBuilder headers = JsonDocuments.JSON.createObjectBuilder();
    String given = JsonFields.text(config, "headers");
    JsonValue list = given.isEmpty() ? null : JsonDocuments.read(given, "its headers");
    headers(list, headers);
    String body = JsonFields.text(config, "body");
    if (!body.isEmpty()) {
      call.add("webhook_body", "raw").add("payload", body);
      if (!given.toLowerCase(Locale.ROOT).contains("content-type")) {
        headers.add("Content-Type", "text/plain");
      }
    }
    JsonObject all = headers.build();
    if (!all.isEmpty()) {
      call.add("webhook_headers", all);
    }
    String timeout = JsonFields.text(config, "timeout");
    JsonDocuments.add(call, "timeout", timeout.isEmpty() ? "" : timeout + "s");
    return call.build();
  }

  /// Adds the headers in a list of the form `["Name: value"]`, which Dkron stores as a JSON string.
  private static void headers(@Nullable JsonValue list, JsonObjectBuilder headers) {
    if (list instanceof JsonArray lines) {
      for (JsonValue line : lines) {
        String[] header = JsonFields.text(line).split(":", 2);
        headers.add(header[0].strip(), header.length > 1 ? header[1].strip() : "");
      }
    }
  }
}
