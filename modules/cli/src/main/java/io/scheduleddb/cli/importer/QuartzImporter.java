package io.scheduleddb.cli.importer;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.DocumentFile;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/// Imports Quartz triggers from table rows in JSON, with case-insensitive column names. Quartz runs
/// Java classes, so the application must expose a URL for each job instead.
final class QuartzImporter {
  static final String QUERY =
      "SELECT * FROM QRTZ_TRIGGERS t LEFT JOIN QRTZ_CRON_TRIGGERS c USING (SCHED_NAME,"
          + " TRIGGER_NAME, TRIGGER_GROUP) LEFT JOIN QRTZ_SIMPLE_TRIGGERS s USING (SCHED_NAME,"
          + " TRIGGER_NAME, TRIGGER_GROUP)";

  private static final String DEFAULT_GROUP = "DEFAULT";

  private final String zone;
  private final String url;
  private final ImportResult result = new ImportResult();

  /// @param zone the application's time zone
  /// @param url the URL to call, with `{job}` as a placeholder for the job name
  QuartzImporter(String zone, String url) {
    this.zone = zone;
    this.url = url;
  }

  ImportResult read(List<JsonValue> documents) {
    List<JsonValue> triggers =
        documents.stream()
            .flatMap(document -> DocumentFile.items(document).stream())
            .map(row -> row instanceof JsonObject object ? lowered(object) : row)
            .toList();
    result.importEach(
        triggers, each -> "trigger " + JsonFields.text(each, "trigger_name"), this::add);
    return result;
  }

  private static JsonObject lowered(JsonObject row) {
    TreeMap<String, JsonValue> fields = new TreeMap<>();
    row.forEach((name, value) -> fields.put(name.toLowerCase(Locale.ROOT), value));
    JsonObjectBuilder lowered = JsonDocuments.JSON.createObjectBuilder();
    fields.forEach(lowered::add);
    return lowered.build();
  }

  private void add(JsonObject trigger, String origin) {
    String state = JsonFields.text(trigger, "trigger_state");
    if (List.of("PAUSED", "PAUSED_BLOCKED", "COMPLETE", "ERROR").contains(state)) {
      throw CliException.badData("its state is " + state);
    }
    String given = JsonFields.text(trigger, "time_zone_id");
    String timeZone = given.isEmpty() ? zone : given;
    String times = JsonFields.text(trigger, "cron_expression");
    JsonObjectBuilder when = JsonDocuments.JSON.createObjectBuilder();
    if (!times.isEmpty()) {
      when.add("cron_expression", times).add("cron_dialect", "quartz").add("time_zone", timeZone);
      JsonDocuments.add(when, "start_date", time(trigger, "start_time"));
    } else if (trigger.containsKey("repeat_interval")
        && trigger.get("repeat_interval").getValueType() != JsonValue.ValueType.NULL) {
      simple(trigger, when);
    } else {
      throw CliException.badData(
          "it has neither a cron_expression nor a repeat_interval; export the rows with: " + QUERY);
    }
    String group = JsonFields.text(trigger, "trigger_group");
    String name = JsonFields.text(trigger, "trigger_name");
    String id =
        result.id(group.isEmpty() || group.equals(DEFAULT_GROUP) ? name : group + "." + name);
    JsonObjectBuilder job = JsonDocuments.JSON.createObjectBuilder().add("id", id);
    when.build().forEach(job::add);
    JsonDocuments.add(job, "last_date", time(trigger, "end_time"));
    String called = URLEncoder.encode(JsonFields.text(trigger, "job_name"), StandardCharsets.UTF_8);
    job.add("overlap_policy", "allow")
        .add("webhook_url", url.replace("{job}", called.replace("+", "%20")));
    result.add(new ImportedJob(origin, job.build(), times, timeZone, List.of()));
  }

  /// Converts a simple trigger, which fires at its start time and then `repeat_count` more times,
  /// or forever if that is -1.
  private static void simple(JsonObject trigger, JsonObjectBuilder when) {
    long repeats = JsonFields.number(trigger, "repeat_count");
    if (repeats == 0) {
      when.add("timestamp", time(trigger, "start_time"));
      return;
    }
    long millis = JsonFields.number(trigger, "repeat_interval");
    if (millis < 1_000) {
      throw CliException.badData(
          "it repeats every " + millis + " ms; the shortest interval is 1 s");
    }
    when.add("interval", millis % 1_000 == 0 ? millis / 1_000 + "s" : millis + "ms");
    JsonDocuments.add(when, "anchor", time(trigger, "start_time"));
    if (repeats > 0) {
      long left = repeats + 1 - JsonFields.number(trigger, "times_triggered");
      when.add("max_occurrences", Math.max(1, left));
    }
  }

  /// Converts epoch milliseconds to a timestamp. Returns an empty string for 0, which means unset.
  private static String time(JsonObject trigger, String field) {
    long millis = JsonFields.number(trigger, field);
    return millis <= 0 ? "" : Instant.ofEpochMilli(millis).toString();
  }
}
