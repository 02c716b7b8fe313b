package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedIds;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.entry.SourceFields;
import io.scheduleddb.cli.terminal.CliException;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Imports triggers from the tables of Quartz or Quartz.NET, exported as JSON.
final class QuartzRows {
  static final String QUERY =
      "SELECT t.*, j.IS_NONCONCURRENT, j.JOB_DATA AS JOB_DETAIL_DATA, c.CRON_EXPRESSION,"
          + " c.TIME_ZONE_ID, s.REPEAT_COUNT, s.REPEAT_INTERVAL, s.TIMES_TRIGGERED, p.STR_PROP_1,"
          + " p.STR_PROP_2, p.INT_PROP_1 FROM QRTZ_TRIGGERS t"
          + " JOIN QRTZ_JOB_DETAILS j USING (SCHED_NAME, JOB_NAME, JOB_GROUP)"
          + " LEFT JOIN QRTZ_CRON_TRIGGERS c USING (SCHED_NAME, TRIGGER_NAME, TRIGGER_GROUP)"
          + " LEFT JOIN QRTZ_SIMPLE_TRIGGERS s USING (SCHED_NAME, TRIGGER_NAME, TRIGGER_GROUP)"
          + " LEFT JOIN QRTZ_SIMPROP_TRIGGERS p USING (SCHED_NAME, TRIGGER_NAME, TRIGGER_GROUP)";

  static final String EXPECTED =
      "a Quartz XML job file such as quartz_jobs.xml, or the rows of this query as JSON: " + QUERY;

  /// Quartz.NET stores times as ticks of 100 ns since the year 1. This is 1970.
  private static final long EPOCH_TICKS = 621_355_968_000_000_000L;

  private static final long TICKS_PER_MILLI = 10_000;

  private final QuartzJobs jobs;
  private final ImportResult result;

  QuartzRows(QuartzJobs jobs, ImportResult result) {
    this.jobs = jobs;
    this.result = result;
  }

  void read(String text) {
    List<JsonValue> rows = new ArrayList<>();
    SourceDocuments.read(text, EXPECTED, QuartzRows::isKnown, result)
        .forEach(item -> rows.addAll(unwrap(item)));
    if (!rows.isEmpty()
        && rows.stream().noneMatch(row -> SourceDocuments.view(row).has("trigger_name"))) {
      throw SourceDocuments.wrongFormat("the input has no TRIGGER_NAME", EXPECTED);
    }
    for (JsonValue row : rows) {
      SourceFields view = SourceDocuments.view(row);
      jobs.register(new QuartzKey(view.peek("job_group"), view.peek("job_name")));
    }
    for (int i = 0; i < rows.size(); i++) {
      SourceFields view = SourceDocuments.view(rows.get(i));
      String name =
          new QuartzKey(view.peek("trigger_group"), view.peek("trigger_name")).qualifiedName();
      result.add(SourceDocuments.origin("trigger", name, i), rows.get(i), this::convert);
    }
  }

  private static boolean isKnown(SourceFields object) {
    return object.has("trigger_name") || object.names().size() == 1;
  }

  /// Database tools often wrap the rows in an object, under the name of the table or the query.
  private static List<JsonValue> unwrap(JsonValue item) {
    return item instanceof JsonObject object
            && object.size() == 1
            && object.values().iterator().next() instanceof JsonArray rows
        ? rows
        : List.of(item);
  }

  private void convert(SourceFields row, ImportedJob job) {
    row.ignore(
        "sched_name",
        "next_fire_time",
        "prev_fire_time",
        "job_class_name",
        "is_durable",
        "is_volatile");
    if (row.flag("requests_recovery")) {
      QuartzJobs.noteRecovery(job);
    }
    row.ignoreDefault("priority", "5");
    row.ignoreDefault("is_update_data", "false");
    row.ignoreDefault("is_update_data", "0");
    row.ignoreDefault("job_data", "\\x");
    row.ignoreDefault("job_detail_data", "\\x");
    if (!row.has("job_name")) {
      throw CliException.badData("it has no JOB_NAME; export the rows with: " + QUERY);
    }
    QuartzKey target = new QuartzKey(row.text("job_group"), row.text("job_name"));
    jobs.convert(
        new QuartzKey(row.text("trigger_group"), row.required("trigger_name")), target, job);
    String state = row.text("trigger_state");
    if (!List.of("", "WAITING", "ACQUIRED", "EXECUTING", "BLOCKED", "MISFIRED").contains(state)) {
      throw CliException.badData("its state is " + state);
    }
    job.describe("description", row.text("description"), 1_024);
    job.excludeCalendar(row.text("calendar_name"));
    schedule(row, job);
    if (!row.has("is_nonconcurrent") && !row.has("is_stateful")) {
      result.note(
          "Jobs may overlap, because the rows have no IS_NONCONCURRENT. Export them with: "
              + QUERY);
    }
    if (row.flag(row.has("is_stateful") ? "is_stateful" : "is_nonconcurrent")) {
      // Quartz delays the trigger until the running job ends, and then applies the trigger's
      // misfire instruction.
      boolean skips = job.toJson().getString("misfire_policy").equals("skip");
      job.set("overlap_policy", skips ? "skip" : "queue");
      if (jobs.triggerCount(target) > 1) {
        job.set("concurrency_key", ImportedIds.withHash(target.name(), target.qualifiedName()));
      }
    }
  }

  private void schedule(SourceFields row, ImportedJob job) {
    QuartzSchedules schedules =
        new QuartzSchedules(
            job, time(row, "start_time"), time(row, "end_time"), row.number("misfire_instr", 0));
    String type = row.text("trigger_type");
    if (row.has("cron_expression")) {
      schedules.cron(row.required("cron_expression"), jobs.zone(row.text("time_zone_id")));
    } else if (row.has("repeat_interval") && row.has("repeat_count")) {
      Duration interval = Duration.ofMillis(row.number("repeat_interval", 0));
      schedules.simple(row.number("repeat_count", 0), interval, row.count("times_triggered", 0));
    } else if (type.equals("CAL_INT") && row.has("str_prop_1")) {
      row.ignore("int_prop_2");
      String zone = row.text("str_prop_2");
      schedules.calendarInterval(
          row.count("int_prop_1", 0), row.text("str_prop_1"), () -> jobs.zone(zone));
    } else if (type.equals("DAILY_I") || type.equals("BLOB")) {
      throw CliException.badData("triggers of type " + type + " are not supported");
    } else {
      throw CliException.badData(
          "it has neither a cron_expression nor a repeat_interval; export the rows with: " + QUERY);
    }
  }

  /// Converts milliseconds or ticks. Returns null for 0 and -1, which mean unset.
  private static @Nullable Instant time(SourceFields row, String column) {
    long value = row.number(column, 0);
    if (value <= 0) {
      return null;
    }
    return Instant.ofEpochMilli(
        value >= EPOCH_TICKS ? (value - EPOCH_TICKS) / TICKS_PER_MILLI : value);
  }
}
