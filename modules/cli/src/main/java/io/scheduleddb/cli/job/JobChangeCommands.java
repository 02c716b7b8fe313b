package io.scheduleddb.cli.job;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.TimeArgument;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/// Commands that apply one action to jobs that are selected by ID or by a filter.
public final class JobChangeCommands {
  private static final int MAX_BULK_IDS = 1_000;

  /// The server stops counting `catch_up_times` and `dropped_times` here.
  private static final int MAX_COUNTED_TIMES = 1_000;

  private static final String IN_FLIGHT = "an attempt in flight, which may still complete";

  private static final String MISFIRE_HELP =
      "which times of the pause run: fire_last, fire_all or skip";

  private JobChangeCommands() {}

  private enum Change {
    TRIGGER("trigger", "triggered"),
    RETRY("retry", "retried"),
    PAUSE("pause", "paused"),
    RESUME("resume", "resumed"),
    CANCEL("cancel", "cancelled"),
    MOVE("move", "moved"),
    REASSIGN("reassign", "reassigned"),
    DELETE("delete", "deleted");

    /// The name of the command, and of the action in a request.
    private final String verb;

    /// The past participle that reports success.
    private final String done;

    Change(String verb, String done) {
      this.verb = verb;
      this.done = done;
    }

    /// Returns whether the reason for this action is logged instead of stored with the job. For
    /// such actions, only the bulk endpoint accepts a reason.
    boolean logsReason() {
      return this == DELETE || this == MOVE || this == REASSIGN;
    }

    /// Returns whether repeating the action has no further effect.
    boolean isIdempotent() {
      return this != TRIGGER && this != RETRY && this != MOVE;
    }
  }

  public static List<CommandSpec> all() {
    return List.of(
        command(Change.TRIGGER, "Run jobs now, without changing their schedules.")
            .option(
                "--payload", "JSON", "payload for this execution, or @FILE to read it from a file")
            .flag(
                "--wait",
                "wait for the outcome; exit with 2 if it failed, and with 3 if it didn't run")
            .option("--wait-timeout", "DURATION", "stop waiting after this long, and exit with 4")
            .examples(
                "scheduled-db jobs trigger nightly-report",
                "scheduled-db jobs trigger reindex --payload @customer.json --wait")
            .runsAgainstServer(invocation -> run(Change.TRIGGER, invocation)),
        selecting(
                Change.RETRY,
                "Start pending retries now. A job given by ID that has none ends its sleeps.")
            .examples("scheduled-db jobs retry invoice-42", "scheduled-db jobs retry --retrying")
            .runsAgainstServer(invocation -> run(Change.RETRY, invocation)),
        BackfillCommand.command(),
        AcknowledgeCommand.command(),
        command(
                Change.PAUSE,
                "Pause jobs. They start no executions or retries until they are resumed.")
            .option("--until", "TIME", "resume automatically at this time, or after this duration")
            .option("--misfire-policy", "POLICY", MISFIRE_HELP + " (default: the job's policy)")
            .examples(
                "scheduled-db jobs pause nightly-report --until 2h --reason maintenance",
                "scheduled-db jobs pause -l campaign=spring --misfire-policy skip")
            .runsAgainstServer(invocation -> run(Change.PAUSE, invocation)),
        command(Change.RESUME, "Resume paused jobs, or restart cancelled schedules.")
            .option("--misfire-policy", "POLICY", MISFIRE_HELP + " (default: the pause's policy)")
            .examples(
                "scheduled-db jobs resume nightly-report --dry-run",
                "scheduled-db jobs resume nightly-report --misfire-policy skip")
            .runsAgainstServer(invocation -> run(Change.RESUME, invocation)),
        command(Change.CANCEL, "Cancel jobs, keeping their history, or one execution.")
            .examples(
                "scheduled-db jobs cancel nightly-report",
                "scheduled-db jobs cancel nightly-report@1798077600000")
            .runsAgainstServer(invocation -> run(Change.CANCEL, invocation)),
        command(Change.MOVE, "Reschedule one-time jobs to an earlier or later time.")
            .option("--by", "DURATION", "how much later to run, or earlier if negative; required")
            .examples("scheduled-db jobs move -l campaign=spring --by 1h")
            .runsAgainstServer(invocation -> run(Change.MOVE, invocation)),
        command(Change.REASSIGN, "Move jobs to another handler or queue.")
            .option("--to-handler", "NAME", "the new handler")
            .option("--to-queue", "NAME", "the new queue")
            .examples(
                "scheduled-db jobs reassign --handler send-mail --to-handler mail.send --dry-run",
                "scheduled-db jobs reassign --queue default --handler export --to-queue exports")
            .runsAgainstServer(invocation -> run(Change.REASSIGN, invocation)),
        command(Change.DELETE, "Delete jobs and their history.")
            .runsAgainstServer(invocation -> run(Change.DELETE, invocation)));
  }

  private static CommandBuilder command(Change change, String description) {
    String help = change.logsReason() ? "reason to write to the server's log" : "reason to record";
    return selecting(change, description).option("--reason", "TEXT", help);
  }

  private static CommandBuilder selecting(Change change, String description) {
    return JobFilters.on(
            CommandBuilder.named(change.verb, description)
                .arguments(
                    "ID...",
                    "job IDs; omit them to select jobs with a filter",
                    0,
                    Integer.MAX_VALUE))
        .flag("--dry-run", "show how many jobs would change, without changing them");
  }

  private static int run(Change change, Invocation invocation) {
    if (change == Change.CANCEL
        && invocation.arguments().stream().anyMatch(ExecutionArgument::isId)) {
      return ExecutionCommands.cancel(invocation);
    }
    List<String> ids = invocation.arguments().stream().map(JobIds::of).toList();
    boolean filtered = JobFilters.anyPresent(invocation);
    if (ids.isEmpty() == !filtered) {
      throw CliException.usage(
          ids.isEmpty()
              ? "specify job IDs or a filter such as -l KEY=VALUE"
              : "specify job IDs or a filter, not both");
    }
    if (change == Change.MOVE && invocation.option("--by") == null) {
      throw CliException.usage("missing --by: specify a duration, such as --by 1h");
    }
    if (change == Change.REASSIGN
        && !invocation.has("--to-handler")
        && !invocation.has("--to-queue")) {
      throw CliException.usage(
          "missing --to-handler or --to-queue: specify where to move the jobs");
    }
    if (change == Change.DELETE || change == Change.CANCEL) {
      ids.forEach(id -> invocation.server().ignoreWarnings("the schedule of job " + id + " ends"));
    }
    boolean waits = invocation.has("--wait") || invocation.has("--wait-timeout");
    if ((waits || invocation.has("--payload")) && ids.size() != 1) {
      throw CliException.usage("--payload and --wait require exactly one job ID");
    }
    if (invocation.has("--dry-run")) {
      return preview(change, ids, invocation);
    }
    if (waits) {
      TriggerAndWait waiter = new TriggerAndWait(invocation);
      return waiter.await(ids.getFirst(), trigger(ids.getFirst(), invocation));
    }
    if (filtered && invocation.has("--until")) {
      return each(change, matching(invocation), invocation);
    }
    return filtered ? bulk(change, ids, invocation) : each(change, ids, invocation);
  }

  /// Lists the jobs that a bulk action would select, which leaves out notifications unless a label
  /// asks for them.
  private static List<String> matching(Invocation invocation) {
    boolean includesNotifications =
        JobFilters.labels(invocation.options("--selector")).stream()
            .anyMatch(label -> label.matches("notice(_of|_namespace)?:.*"));
    List<String> ids = new ArrayList<>();
    RequestUrl url = JobFilters.add(invocation, RequestUrl.of("jobs"));
    invocation
        .server()
        .forEach(
            url,
            "jobs",
            Long.MAX_VALUE,
            job -> {
              String id = JsonFields.text(job, "id");
              if (includesNotifications || !new JobId(id).isNotification()) {
                ids.add(id);
              }
              invocation.terminal().progress("Jobs found", ids.size());
            });
    return ids;
  }

  /// Previews a command. Without a filter, retries and moves have other rules than a bulk action.
  private static int preview(Change change, List<String> ids, Invocation invocation) {
    if (invocation.has("--until")) {
      var _ = TimeArgument.future(invocation.required("--until"), invocation);
    }
    if (invocation.has("--payload")) {
      var _ = JobFlags.payload(invocation.required("--payload"), invocation);
    }
    boolean hasOwnRules =
        change == Change.RETRY || (change == Change.MOVE && !invocation.has("--reason"));
    if (hasOwnRules && !ids.isEmpty()) {
      return each(change, ids, invocation);
    }
    return bulk(change, ids, invocation);
  }

  private static int each(Change change, List<String> ids, Invocation invocation) {
    Map<String, String> refusals = new TreeMap<>();
    int started = 0;
    for (String id : ids) {
      if (started++ > 0) {
        invocation
            .terminal()
            .progress("Jobs " + change.done, started - 1L - refusals.size(), ids.size());
      }
      try {
        invocation.terminal().out().println("job/" + id + one(change, id, invocation));
      } catch (RefusedException e) {
        refusals.put(id, e.detail());
      }
    }
    refusals.forEach((id, why) -> invocation.terminal().say("job/" + id + ": " + why));
    return refusals.isEmpty() ? 0 : CliException.REFUSED;
  }

  /// Changes one job, and returns the text that follows its name in the report.
  private static String one(Change change, String id, Invocation invocation) {
    String tense = invocation.has("--dry-run") ? " would be " : " ";
    String done = tense + change.done;
    if (change.logsReason() && invocation.has("--reason")) {
      oneInBulk(change, id, invocation);
      return done;
    }
    JsonObjectBuilder body = JsonDocuments.JSON.createObjectBuilder();
    add(body, "reason", invocation.option("--reason"));
    add(body, "misfire_policy", invocation.option("--misfire-policy"));
    switch (change) {
      case DELETE -> invocation.server().send("DELETE", RequestUrl.of("jobs", id), null);
      case MOVE -> JobMove.by(String.valueOf(invocation.option("--by")), id, invocation);
      case REASSIGN -> oneInBulk(change, id, invocation);
      case PAUSE -> {
        String until = invocation.option("--until");
        add(body, "until", until == null ? null : TimeArgument.future(until, invocation));
        RequestUrl url = RequestUrl.of("jobs", id, change.verb);
        reportTimes(id, pause(url, body.build(), invocation), invocation);
      }
      case RESUME -> reportTimes(id, post(id, change, body, invocation), invocation);
      case TRIGGER -> trigger(id, invocation);
      case RETRY -> {
        RequestUrl url =
            RequestUrl.of("jobs", id, "retry")
                .with("dry_run", invocation.has("--dry-run") ? true : null);
        JsonObject response =
            invocation.server().send("POST", url, JsonValue.EMPTY_JSON_OBJECT).body();
        return JsonFields.isTrue(response, "sleep_ended") ? ": sleep" + tense + "ended" : done;
      }
      case CANCEL -> {
        String status = JsonFields.text(post(id, change, body, invocation), "status");
        return status.equals("in_flight") ? done + ", but it has " + IN_FLIGHT : done;
      }
    }
    return done;
  }

  private static void reportTimes(String id, JsonObject job, Invocation invocation) {
    long catchUp = JsonFields.number(job, "catch_up_times");
    for (String text : describeTimes(catchUp, JsonFields.number(job, "dropped_times"), false)) {
      invocation.terminal().say("job/" + id + ": " + text);
    }
  }

  /// Describes how many scheduled times of a pause run, and how many are dropped.
  private static List<String> describeTimes(long catchUp, long dropped, boolean dryRun) {
    List<String> lines = new ArrayList<>();
    if (catchUp > 0) {
      lines.add((dryRun ? "the resume would run " : "the resume runs ") + times(catchUp));
    }
    if (dropped > 0) {
      lines.add((dryRun ? "the pause would drop " : "the pause drops ") + times(dropped));
    }
    return lines;
  }

  private static String times(long count) {
    return (count >= MAX_COUNTED_TIMES ? "at least " : "") + CountText.of(count, "scheduled time");
  }

  private static JsonObject trigger(String id, Invocation invocation) {
    JsonObjectBuilder body = JsonDocuments.JSON.createObjectBuilder();
    add(body, "reason", invocation.option("--reason"));
    String payload = invocation.option("--payload");
    if (payload != null) {
      body.add("payload", JobFlags.payload(payload, invocation));
    }
    return post(id, Change.TRIGGER, body, invocation);
  }

  private static void oneInBulk(Change change, String id, Invocation invocation) {
    JsonObject body = bulkBody(change, List.of(id), invocation);
    JsonObject result = sendBulk(change, RequestUrl.of("jobs", "bulk"), body, invocation);
    List<JsonObject> refusals = JsonFields.objects(result, "refusals");
    if (!refusals.isEmpty()) {
      throw RefusedException.conflict(JsonFields.text(refusals.getFirst(), "detail"));
    }
  }

  private static JsonObject post(
      String id, Change change, JsonObjectBuilder body, Invocation invocation) {
    return invocation
        .server()
        .send("POST", RequestUrl.of("jobs", id, change.verb), body.build())
        .body();
  }

  private static void add(JsonObjectBuilder body, String name, @Nullable String value) {
    if (value != null) {
      body.add(name, value);
    }
  }

  /// Sends bulk requests, page by page, for the listed jobs or, if there are none, for the filter.
  private static int bulk(Change change, List<String> ids, Invocation invocation) {
    boolean dryRun = invocation.has("--dry-run");
    long done = 0;
    long refused = 0;
    long recurring = 0;
    long catchUp = 0;
    long dropped = 0;
    long inFlight = 0;
    int sentIds = 0;
    String cursor = "";
    do {
      invocation.terminal().progress(dryRun ? "Jobs counted" : "Jobs " + change.done, done);
      List<String> page = ids.subList(sentIds, Math.min(ids.size(), sentIds + MAX_BULK_IDS));
      sentIds += page.size();
      RequestUrl url =
          JobFilters.add(invocation, RequestUrl.of("jobs", "bulk"))
              .with("dry_run", dryRun ? true : null)
              .with("cursor", cursor.isEmpty() ? null : cursor);
      JsonObject result;
      try {
        result = sendBulk(change, url, bulkBody(change, page, invocation), invocation);
      } catch (RefusedException | CliException e) {
        if (done > 0 && !dryRun) {
          invocation
              .terminal()
              .say(CountText.of(done, "job") + " " + change.done + " before the error");
        }
        throw e;
      }
      done += JsonFields.number(result, "done");
      refused += JsonFields.number(result, "refused");
      recurring += JsonFields.number(result, "recurring");
      catchUp += JsonFields.number(result, "catch_up_times");
      dropped += JsonFields.number(result, "dropped_times");
      inFlight += JsonFields.number(result, "in_flight");
      for (JsonObject refusal : JsonFields.objects(result, "refusals")) {
        String id = JsonFields.text(refusal, "job_id");
        invocation.terminal().say("job/" + id + ": " + JsonFields.text(refusal, "detail"));
      }
      cursor = JsonFields.text(result, "next_cursor");
    } while (!cursor.isEmpty() || sentIds < ids.size());
    String tense = dryRun ? " would be " : " ";
    String started =
        inFlight == 0 ? "" : ", but " + inFlight + (inFlight == 1 ? " has " : " have ") + IN_FLIGHT;
    invocation.terminal().out().println(CountText.of(done, "job") + tense + change.done + started);
    if (recurring > 0) {
      String effect =
          change == Change.CANCEL || change == Change.DELETE
              ? ", which would never run again; queues empty keeps schedules"
              : "";
      invocation.terminal().say("including " + CountText.of(recurring, "recurring job") + effect);
    }
    describeTimes(catchUp, dropped, dryRun).forEach(invocation.terminal()::say);
    if (refused > 0) {
      invocation.terminal().say(CountText.of(refused, "job") + tense + "refused");
    }
    return refused > 0 ? CliException.REFUSED : 0;
  }

  /// Pauses jobs. A node of release 1.5 holds their retries only on request.
  private static JsonObject pause(RequestUrl url, JsonObject body, Invocation invocation) {
    JsonObject holding =
        JsonDocuments.JSON.createObjectBuilder(body).add("hold_retries", true).build();
    return invocation.server().send("POST", url, holding).body();
  }

  /// Sends one bulk request. The server ignores idempotency keys on this route.
  private static JsonObject sendBulk(
      Change change, RequestUrl url, JsonObject body, Invocation invocation) {
    if (change == Change.PAUSE) {
      return pause(url, body, invocation);
    }
    return change.isIdempotent() || invocation.has("--dry-run")
        ? invocation.server().send("POST", url, body).body()
        : invocation.server().postOnce(url, body).body();
  }

  private static JsonObject bulkBody(Change change, List<String> ids, Invocation invocation) {
    JsonObjectBuilder body = JsonDocuments.JSON.createObjectBuilder().add("action", change.verb);
    add(body, "reason", invocation.option("--reason"));
    add(body, "misfire_policy", invocation.option("--misfire-policy"));
    add(body, "by", invocation.option("--by"));
    add(body, "handler", invocation.option("--to-handler"));
    add(body, "queue", invocation.option("--to-queue"));
    if (!ids.isEmpty()) {
      body.add("ids", JsonDocuments.JSON.createArrayBuilder(ids));
    }
    return body.build();
  }
}
