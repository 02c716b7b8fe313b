package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.entry.SourceFields;
import io.scheduleddb.cli.importer.entry.SourceTimes;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Imports the XML job files of Quartz and Quartz.NET. Their root element is `job-scheduling-data`
/// or, before Quartz 1.8, `quartz`.
final class QuartzXml {
  private record Trigger(String type, JsonValue element) {}

  private final QuartzJobs jobs;
  private final ImportResult result;
  private final Map<QuartzKey, SourceFields> details = new LinkedHashMap<>();
  private final List<Trigger> triggers = new ArrayList<>();

  QuartzXml(QuartzJobs jobs, ImportResult result) {
    this.jobs = jobs;
    this.result = result;
  }

  void read(String text) {
    SourceFields document = new SourceFields(XmlDocument.read(text));
    String rootName = String.join("", document.names());
    if (!rootName.equals("job-scheduling-data") && !rootName.equals("quartz")) {
      throw SourceDocuments.wrongFormat(
          "the root element is <" + rootName + ">", QuartzRows.EXPECTED);
    }
    SourceFields root = document.object(rootName);
    // These describe the file and how Quartz loads it.
    root.ignore(
        "@version",
        "@schemaLocation",
        "@overwrite-existing-jobs",
        "pre-processing-commands",
        "processing-directives");
    root.objects("schedule").forEach(schedule -> collect(schedule, "job"));
    root.objects("job").forEach(job -> collect(job, "job-detail"));
    triggers.forEach(
        trigger -> jobs.register(key(SourceDocuments.view(trigger.element()), "job-")));
    for (int i = 0; i < triggers.size(); i++) {
      Trigger trigger = triggers.get(i);
      String name = key(SourceDocuments.view(trigger.element()), "").qualifiedName();
      result.add(
          SourceDocuments.origin("trigger", name, i),
          trigger.element(),
          (fields, job) -> convert(trigger.type(), fields, job));
    }
    details.forEach((key, detail) -> {
      if (jobs.triggerCount(key) == 0) {
        result.note("job " + key.qualifiedName() + " is ignored: it has no trigger");
      } else {
        result.reportUnread("job " + key.qualifiedName(), detail);
      }
    });
    result.reportUnread(rootName, root);
    if (!triggers.isEmpty()) {
      result.note(
          "Jobs may overlap. Set overlap_policy: queue if the class has @DisallowConcurrentExecution,"
              + " which the file doesn't show.");
    }
  }

  private void collect(SourceFields parent, String detailElement) {
    for (JsonValue element : parent.entries(detailElement)) {
      SourceFields detail = SourceDocuments.view(element);
      detail.ignore(
          "name",
          "group",
          "job-class",
          "job-type",
          "durability",
          "durable",
          "volatility",
          "recover");
      details.put(key(detail, ""), detail);
    }
    for (JsonValue element : parent.entries("trigger")) {
      SourceFields wrapper = SourceDocuments.view(element);
      for (String type : wrapper.names()) {
        if (type.startsWith("@")) {
          throw SourceDocuments.wrongFormat(
              "<trigger> has attributes, unlike in Quartz's own format", QuartzRows.EXPECTED);
        }
        try {
          wrapper.entries(type).forEach(trigger -> triggers.add(new Trigger(type, trigger)));
        } catch (CliException e) {
          result.skip("a trigger", "<" + type + "> is not a trigger type");
        }
      }
    }
  }

  private static QuartzKey key(SourceFields element, String prefix) {
    return new QuartzKey(element.peek(prefix + "group"), element.peek(prefix + "name"));
  }

  private void convert(String type, SourceFields trigger, ImportedJob job) {
    trigger.ignore("volatility");
    trigger.ignoreDefault("priority", "5");
    QuartzKey target = new QuartzKey(trigger.text("job-group"), trigger.required("job-name"));
    jobs.convert(new QuartzKey(trigger.text("group"), trigger.required("name")), target, job);
    SourceFields detail = details.get(target);
    if (detail == null) {
      job.note("its job, " + target.qualifiedName() + ", is not defined in this file");
      detail = SourceDocuments.view(JsonValue.NULL);
    }
    job.describe("description", detail.text("description"), 1_024);
    job.describe("description", trigger.text("description"), 1_024);
    if (detail.flag("recover")) {
      QuartzJobs.noteRecovery(job);
    }
    job.excludeCalendar(trigger.text("calendar-name"));
    Map<String, String> data = new LinkedHashMap<>();
    for (SourceFields owner : List.of(detail, trigger)) {
      owner.object("job-data-map").ignore("@allows-transient-data");
      for (SourceFields entry : owner.object("job-data-map").objects("entry")) {
        data.put(entry.text("key"), entry.text("value"));
      }
    }
    if (!data.isEmpty()) {
      job.set("payload", JsonDocuments.JSON.createObjectBuilder(data).build());
    }
    schedule(type, trigger, job);
  }

  private void schedule(String type, SourceFields trigger, ImportedJob job) {
    QuartzSchedules schedules =
        new QuartzSchedules(
            job, time(trigger, "start-time"), time(trigger, "end-time"), misfire(trigger));
    switch (type) {
      case "cron" ->
          schedules.cron(trigger.required("cron-expression"), jobs.zone(trigger.text("time-zone")));
      case "simple" -> simple(trigger, schedules);
      case "calendar-interval", "date-interval" ->
          schedules.calendarInterval(
              trigger.count("repeat-interval", 0),
              trigger.required("repeat-interval-unit"),
              () -> jobs.zone(""));
      default ->
          throw CliException.badData(
              "unknown type <" + type + ">; expected cron, simple or calendar-interval");
    }
  }

  private void simple(SourceFields trigger, QuartzSchedules schedules) {
    boolean endless = trigger.text("repeat-count").endsWith("REPEAT_INDEFINITELY");
    long repeats = endless ? -1 : trigger.number("repeat-count", 0);
    Duration interval = Duration.ofMillis(trigger.number("repeat-interval", 0));
    Instant start = schedules.start();
    Instant now = result.options().now();
    boolean expired = schedules.end() != null && schedules.end().isBefore(now);
    if (repeats >= 0
        && start != null
        && !expired
        && QuartzSchedules.lastTime(start, interval, repeats).isBefore(now)) {
      throw CliException.badData(
          "its times are in the past; Quartz treats them as misfires whenever it loads the file");
    }
    schedules.simple(repeats, interval, 0);
  }

  /// A time without an offset is in the application's zone, whatever the trigger's zone is.
  private @Nullable Instant time(SourceFields trigger, String element) {
    String text = trigger.text(element);
    if (text.isEmpty()) {
      return null;
    }
    return SourceTimes.instant(text, text.matches(".*T.*[Z+-].*") ? ZoneOffset.UTC : jobs.zone(""));
  }

  /// Returns the number of a misfire instruction, which is named as in Java or as in .NET.
  private static int misfire(SourceFields trigger) {
    String name = trigger.text("misfire-instruction").replace("_", "").toLowerCase(Locale.ROOT);
    return switch (name.replaceFirst("^misfireinstruction", "")) {
      case "", "smartpolicy" -> QuartzSchedules.SMART_POLICY;
      case "ignoremisfirepolicy", "ignoremisfirespolicy" -> QuartzSchedules.IGNORE_MISFIRES;
      case "fireoncenow", "firenow" -> 1;
      case "donothing", "reschedulenowwithexistingrepeatcount" -> 2;
      case "reschedulenowwithremainingrepeatcount" -> 3;
      case "reschedulenextwithremainingcount" -> 4;
      case "reschedulenextwithexistingcount" -> 5;
      default -> throw trigger.invalid("misfire-instruction", "one of Quartz's instructions");
    };
  }
}
