package io.scheduleddb.cli.job;

import io.scheduleddb.api.Abbreviation;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.OutputFormat;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.TableColumn.Role;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The table columns for jobs and executions.
final class JobListing {
  private static final List<TableColumn> SUBJECT =
      List.of(
          TableColumn.field("QUEUE", "queue").as(Role.MINOR),
          TableColumn.of("WORK", row -> work(row, JsonFields.text(row, "payload_preview")))
              .as(Role.TEXT));

  private JobListing() {}

  static Listing jobs(Invocation invocation) {
    Terminal terminal = invocation.terminal();
    Instant now = terminal.now();
    boolean showsUrl = invocation.format() == OutputFormat.TABLE && terminal.isInteractive();
    List<TableColumn> columns =
        new ArrayList<>(
            List.of(
                TableColumn.field("ID", "id"),
                TableColumn.of("STATUS", PendingRetryText::status),
                TableColumn.of("SCHEDULE", job -> truncate(schedule(job), 40)).as(Role.TEXT),
                TableColumn.of("NEXT", job -> next(job, now)),
                TableColumn.wide("NEXT-AT", job -> TimeText.local(nextCall(job), terminal.zone())),
                TableColumn.wide("QUEUE", job -> JsonFields.text(job, "queue")),
                TableColumn.wide("LABELS", job -> JsonFields.pairs(job, "labels")),
                TableColumn.wide("URL", job -> JsonFields.text(job, "webhook_url")),
                TableColumn.wide("HANDLER", job -> JsonFields.text(job, "handler")),
                TableColumn.field("NAME", "name").as(Role.TEXT),
                TableColumn.of("WORK", job -> jobWork(job, showsUrl)).as(Role.TEXT)));
    // Scripts may rely on the positions of the columns.
    boolean asksForHealth = invocation.has("--health");
    if (asksForHealth
        || showsUrl
        || (invocation.format() == OutputFormat.WIDE && terminal.isInteractive())) {
      columns.add(2, TableColumn.of("UNHEALTHY", HealthText::reason));
      columns.add(
          3,
          new TableColumn(
              "LAST-SUCCESS",
              !asksForHealth,
              Role.VALUE,
              job -> HealthText.lastSuccess(job, terminal)));
    }
    if (invocation.has("--parent")) {
      columns.add(1, TableColumn.field("KEY", "child_key"));
    }
    return new Listing("jobs", "id", columns);
  }

  private static String jobWork(JsonObject job, boolean showsUrl) {
    String url = showsUrl ? JsonFields.text(job, "webhook_url").replaceFirst("^https?://", "") : "";
    return (url + " " + work(job, Objects.toString(job.get("payload"), ""))).strip();
  }

  /// Describes what a job does, which identifies it if its ID is generated.
  private static String work(JsonObject row, String payload) {
    return (JsonFields.text(row, "handler") + " " + Abbreviation.of(payload, 40)).strip();
  }

  static String truncate(String text, int length) {
    return text.length() > length ? text.substring(0, length - 1) + "…" : text;
  }

  private static String next(JsonObject job, Instant now) {
    return JsonFields.isTrue(job, "paused")
            && (!JsonFields.isTrue(job, "retrying") || PendingRetryText.isHeld(job))
        ? ""
        : TimeText.until(now, nextCall(job));
  }

  /// Returns the time of the job's next call, which is a scheduled time, a retry or a wake-up.
  private static @Nullable Instant nextCall(JsonObject job) {
    Instant due = JsonFields.instant(job, "next_due");
    Instant retry =
        JsonFields.instant(job, job.containsKey("resumes_at") ? "resumes_at" : "next_attempt_at");
    boolean continues =
        JsonFields.text(job, "type").equals("recurring") && !JsonFields.isTrue(job, "paused");
    return retry == null || (continues && due != null && due.isBefore(retry)) ? due : retry;
  }

  /// Returns a short description of a job's schedule.
  static String schedule(JsonObject job) {
    if (job.containsKey("after")) {
      return "after " + GraphCommand.after(job);
    }
    if (JsonFields.isTrue(job, "manual")) {
      return "manual";
    }
    String cron = JsonFields.text(job, "cron_expression");
    String zone = JsonFields.text(job, "time_zone");
    if (!cron.isEmpty()) {
      return zone.isEmpty() || zone.equals("UTC") ? cron : cron + " " + zone;
    }
    String interval = JsonFields.text(job, "interval");
    if (!interval.isEmpty()) {
      return "every " + TimeText.brief(interval);
    }
    String fixedDelay = JsonFields.text(job, "fixed_delay");
    if (!fixedDelay.isEmpty()) {
      return TimeText.brief(fixedDelay) + " after each run";
    }
    String rule = JsonFields.text(job, "rrule");
    return rule.isEmpty() ? "once" : rule;
  }

  static Listing executions(Terminal terminal, boolean ofManyJobs) {
    List<TableColumn> columns =
        List.of(
            TableColumn.of(
                "SCHEDULED",
                row -> TimeText.local(JsonFields.instant(row, "scheduled_at"), terminal.zone())),
            TableColumn.of("OUTCOME", JobListing::outcome),
            TableColumn.of(
                    "ATTEMPTS", row -> String.valueOf(JsonFields.objects(row, "attempts").size()))
                .as(Role.MINOR),
            TableColumn.of("ANSWER", row -> response(last(row))),
            TableColumn.of("TOOK", JobListing::duration).as(Role.MINOR),
            TableColumn.wide("LATE", row -> milliseconds(last(row), "lateness_ms")),
            TableColumn.wide("NODE", row -> JsonFields.text(last(row), "node_id")),
            TableColumn.wide("ORIGIN", row -> JsonFields.text(row, "origin")),
            TableColumn.of("MESSAGE", row -> message(row, terminal)).as(Role.TEXT));
    return new Listing(
        "executions",
        ofManyJobs ? "job_id" : "scheduled_at",
        ofManyJobs
            ? Stream.of(List.of(TableColumn.field("JOB", "job_id")), columns, SUBJECT)
                .flatMap(List::stream)
                .toList()
            : columns);
  }

  private static String outcome(JsonObject execution) {
    String outcome = JsonFields.text(execution, "outcome");
    String state = outcome.isEmpty() ? execution.getString("state", "open") : outcome;
    String obstacle = JsonFields.text(execution, "waiting_for").replace('_', ' ');
    return obstacle.isEmpty() ? state : state + " (" + obstacle + ")";
  }

  private static JsonObject last(JsonObject execution) {
    List<JsonObject> attempts = JsonFields.objects(execution, "attempts");
    return attempts.isEmpty() ? JsonObject.EMPTY_JSON_OBJECT : attempts.getLast();
  }

  /// Returns the HTTP status, or the error type if there was no response.
  private static String response(JsonObject attempt) {
    String status = JsonFields.text(attempt, "http_status");
    return status.isEmpty() ? JsonFields.text(attempt, "error_type") : status;
  }

  /// Returns the duration of the last attempt or, with steps or sleeps, of the whole execution.
  private static String duration(JsonObject execution) {
    Instant start = JsonFields.instant(execution, "first_started_at");
    Instant end = JsonFields.instant(last(execution), "ended_at");
    return start == null || end == null || end.isBefore(start)
        ? milliseconds(last(execution), "response_time_ms")
        : TimeText.milliseconds(Duration.between(start, end).toMillis());
  }

  private static String milliseconds(JsonObject attempt, String name) {
    return attempt.containsKey(name) ? TimeText.milliseconds(JsonFields.number(attempt, name)) : "";
  }

  private static String message(JsonObject execution, Terminal terminal) {
    Instant wakeUp = JsonFields.instant(execution, "resumes_at");
    if (wakeUp != null) {
      return "sleeping until " + TimeText.local(wakeUp, terminal.zone());
    }
    String summary = AttemptText.summary(last(execution));
    return summary.isEmpty() ? JsonFields.text(execution, "reason") : truncate(summary, 80);
  }
}
