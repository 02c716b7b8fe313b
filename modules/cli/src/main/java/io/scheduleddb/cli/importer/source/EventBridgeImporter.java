package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.cron.CronSyntax;
import io.scheduleddb.cli.importer.cron.SourceCron;
import io.scheduleddb.cli.importer.entry.CallUrl;
import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.entry.SourceFields;
import io.scheduleddb.cli.importer.entry.SourceTimes;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Imports the schedules of Amazon EventBridge Scheduler and the scheduled rules of EventBridge,
/// from the output of the AWS CLI.
public final class EventBridgeImporter {
  private static final String EXPECTED =
      "the JSON output of aws scheduler get-schedule for each schedule; or, for each rule, that of"
          + " aws events describe-rule followed by that of aws events list-targets-by-rule";

  private static final List<String> LISTS = List.of("Schedules", "Rules");
  private static final Pattern TEMPLATE =
      Pattern.compile("(?m)^\\s{0,4}\"?AWSTemplateFormatVersion|^Resources:");
  private static final Pattern EXPRESSION = Pattern.compile("(cron|rate|at) ?\\((.*)\\)");
  private static final Pattern RATE = Pattern.compile("(\\d{1,8})\\s+(minute|hour|day)s?");

  private final ImportResult result;
  private final String url;

  /// @param url the URL to call instead of the targets, with `{job}` for the name; may be empty
  public EventBridgeImporter(String url, ImportResult result) {
    this.result = result;
    this.url = url;
  }

  /// @throws CliException if the text contains no schedule expression
  public void read(String text) {
    if (TEMPLATE.matcher(text).find()) {
      throw SourceDocuments.wrongFormat(
          "the input is a CloudFormation template, which lacks the ARNs of the targets", EXPECTED);
    }
    List<JsonValue> entries = new ArrayList<>();
    int added = 0;
    for (JsonValue item :
        SourceDocuments.read(text, EXPECTED, EventBridgeImporter::isKnown, result)) {
      SourceFields document = SourceDocuments.view(item);
      int before = entries.size();
      if (document.names().contains("Targets") && !document.has("Name")) {
        attachTargets(document, added == 1 ? entries : List.of());
      } else if (LISTS.stream().anyMatch(document.names()::contains)) {
        LISTS.forEach(list -> entries.addAll(document.entries(list)));
        finishList(document);
      } else {
        entries.add(item);
      }
      added = entries.size() - before;
    }
    if (!entries.isEmpty()
        && entries.stream()
            .noneMatch(each -> SourceDocuments.view(each).has("ScheduleExpression"))) {
      throw SourceDocuments.wrongFormat(
          "the input has no ScheduleExpression, which list-schedules omits", EXPECTED);
    }
    for (int i = 0; i < entries.size(); i++) {
      add(entries.get(i), i);
    }
  }

  private static boolean isKnown(SourceFields document) {
    return document.has("ScheduleExpression")
        || LISTS.stream().anyMatch(document.names()::contains);
  }

  /// Adds targets to the rule that precedes them in the input, because a list of targets doesn't
  /// name its rule.
  private void attachTargets(SourceFields list, List<JsonValue> entries) {
    if (entries.isEmpty()
        || !(entries.getLast() instanceof JsonObject rule)
        || rule.containsKey("Targets")) {
      result.skip("a list of targets", "it must directly follow the output for exactly one rule");
      return;
    }
    var targets = JsonDocuments.JSON.createArrayBuilder();
    list.entries("Targets").forEach(targets::add);
    entries.set(
        entries.size() - 1,
        JsonDocuments.JSON.createObjectBuilder(rule).add("Targets", targets).build());
    finishList(list);
  }

  private void finishList(SourceFields list) {
    if (!list.text("NextToken").isEmpty()) {
      result.skip("the rest of the list", "the input is only one page of it (NextToken)");
    }
    list.ignore("ResponseMetadata");
    result.reportUnread("a list", list);
  }

  private void add(JsonValue entry, int index) {
    SourceFields view = SourceDocuments.view(entry);
    String origin =
        SourceDocuments.origin(
            EventBridgeTarget.isRule(view) ? "rule" : "schedule", view.peek("Name"), index);
    if (view.has("EventPattern") && !view.has("ScheduleExpression")) {
      result.note(origin + " is ignored: it reacts to events and has no schedule");
    } else if (entry instanceof JsonObject rule
        && rule.get("Targets") instanceof JsonArray targets
        && targets.size() > 1) {
      // Each target becomes a job of its own.
      for (JsonValue target : view.entries("Targets")) {
        String id = SourceDocuments.view(target).peek("Id");
        JsonObject single =
            JsonDocuments.JSON.createObjectBuilder(rule).add("Targets", target).build();
        result.add(
            origin + ", target " + id, single, (source, job) -> convert(source, "." + id, job));
      }
    } else {
      result.add(origin, entry, (source, job) -> convert(source, "", job));
    }
  }

  private void convert(SourceFields source, String suffix, ImportedJob job) {
    source.ignore(
        "CreationDate",
        "LastModificationDate",
        "CreatedBy",
        "ActionAfterCompletion",
        "KmsKeyArn",
        "ResponseMetadata",
        "ClientToken");
    source.ignoreDefault("EventBusName", "default");
    String name = source.required("Name");
    String group = source.text("GroupName");
    job.name(name + suffix, (group.isEmpty() ? "default" : group) + "." + name + suffix);
    String state = source.text("State");
    if (state.equals("DISABLED")) {
      throw CliException.badData("it is disabled");
    }
    if (!state.isEmpty() && !state.startsWith("ENABLED")) {
      throw source.invalid("State", "ENABLED or DISABLED");
    }
    if (!source.has("ScheduleExpression")) {
      throw CliException.badData("it has no ScheduleExpression; use aws scheduler get-schedule");
    }
    job.describe("description", source.text("Description"), 1_024);
    schedule(source, job);
    SourceFields window = source.object("FlexibleTimeWindow");
    if (window.text("Mode").equals("FLEXIBLE")) {
      job.jitter(Duration.ofMinutes(window.count("MaximumWindowInMinutes", 0)));
    }
    new EventBridgeTarget(source, job, result).convert(url.replace("{job}", CallUrl.encode(name)));
  }

  private static void schedule(SourceFields source, ImportedJob job) {
    String times = source.required("ScheduleExpression");
    String zoneName = source.text("ScheduleExpressionTimezone");
    ZoneId zone = SourceTimes.zone(zoneName.isEmpty() ? "UTC" : zoneName);
    Instant start = time(source, "StartDate");
    Instant end = time(source, "EndDate");
    Matcher parts = EXPRESSION.matcher(times);
    String inner = parts.matches() ? parts.group(2).strip() : "";
    Matcher rate = RATE.matcher(inner);
    if (!parts.matches() || (parts.group(1).equals("rate") && !rate.matches())) {
      throw source.invalid("ScheduleExpression", "cron(...), rate(VALUE UNIT) or at(TIME)");
    }
    switch (parts.group(1)) {
      case "cron" ->
          job.schedule().cron(times, SourceCron.ofMinutes(inner, CronSyntax.EVENTBRIDGE), zone);
      case "at" -> job.schedule().once(SourceTimes.instant(inner, zone));
      default -> {
        // A day is 24 hours, regardless of daylight saving time.
        long minutes = rate.group(2).equals("day") ? 1_440 : rate.group(2).equals("hour") ? 60 : 1;
        job.schedule().every(Duration.ofMinutes(Long.parseLong(rate.group(1)) * minutes), start);
        if (start == null) {
          job.note("its interval counts from the job's creation, not from that of the schedule");
        }
      }
    }
    // EventBridge ignores StartDate and EndDate for one-time schedules.
    if (!job.schedule().isOneTime()) {
      job.schedule().between(start, end);
    }
  }

  /// Parses a time. Version 1 of the AWS CLI prints seconds since 1970.
  private static @Nullable Instant time(SourceFields source, String field) {
    String text = source.text(field);
    if (text.matches("\\d{1,10}(\\.\\d{1,9})?([eE]\\+?\\d)?")) {
      return Instant.ofEpochMilli(new BigDecimal(text).movePointRight(3).longValue());
    }
    return text.isEmpty() ? null : SourceTimes.instant(text, ZoneOffset.UTC);
  }
}
