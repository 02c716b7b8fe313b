package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.job.Declarations;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import jakarta.json.stream.JsonParser.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Words the warnings about a job that is stored, but won't do what its sender probably expects.
final class JobWarnings {
  private static final Pattern UUID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){4}\\p{XDigit}{8}");

  private JobWarnings() {}

  /// Returns the warnings that follow from a job's fields.
  static List<String> of(JobDraft draft) {
    List<String> warnings = new ArrayList<>();

    if (draft.get(JobSchema.WEBHOOK_URL, "").isEmpty()
        && draft.get(JobSchema.HANDLER) == null
        && !coordinatesOthers(draft)
        && draft.get(JobSchema.ON_SUCCESS) == null) {
      warnings.add(
          subject(draft)
              + " has no webhook_url or handler, so its executions complete without doing anything");
    }
    // The dry run of `apply` sends an empty list if it has yet to create the job's calendars.
    if (draft.get(JobSchema.EXCLUDE_POLICY, JobExclusions.Policy.SKIP) != JobExclusions.Policy.SKIP
        && draft.get(JobSchema.EXCLUDE) == null
        && draft.get(JobSchema.EXCLUDE_CALENDARS) == null) {
      warnings.add("exclude_policy has no effect without exclude or exclude_calendars");
    }
    if (draft.get(JobSchema.LABELS, Map.of()).containsKey(ParentLink.LABEL)) {
      warnings.add(
          "the label %s doesn't make %s a child job; only a handler can create children"
              .formatted(ParentLink.LABEL, subject(draft)));
    }
    return warnings;
  }

  /// Returns whether a job is useful without a target, because it starts, joins or delays others.
  private static boolean coordinatesOthers(JobDraft draft) {
    int predecessors = draft.get(JobSchema.AFTER, List.of()).size();
    return draft.get(JobSchema.MANUAL, false)
        || predecessors > 1
        || (predecessors == 1 && draft.get(JobSchema.DELAY, Duration.ZERO).isPositive());
  }

  /// Returns a warning if the valid body of a `PUT` describes a paused job, which this one isn't.
  ///
  /// @param job null if it doesn't exist yet
  static List<String> ofIgnoredPause(String body, @Nullable Job job) {
    List<String> warnings = new ArrayList<>();
    if (body.contains("paused") && (job == null || job.status() != JobStatus.PAUSED)) {
      try (JsonInput in = new JsonInput(body)) {
        in.next();
        ObjectReader.readMembers(
            in,
            new FieldErrors(),
            name -> {
              if (warnings.isEmpty() && describesPause(name, in)) {
                warnings.add(
                    name + " is read-only and was ignored; pause the job to keep it from running");
              }
            });
      }
    }
    return warnings;
  }

  private static boolean describesPause(String name, JsonInput in) {
    return name.equals("paused")
        ? in.event() == Event.VALUE_TRUE
        : name.equals("status") && in.event() == Event.VALUE_STRING && in.text().equals("paused");
  }

  /// Omits a generated ID, so that clients recognize the same warning about their next job.
  private static String subject(JobDraft draft) {
    return draft.id() == null || UUID.matcher(draft.id().name()).matches()
        ? "the job"
        : "job " + draft.id().name();
  }

  /// Returns a warning with a remedy if a declared job won't run in its current status.
  static List<String> ofStatus(Job job) {
    if (Declarations.wasCreatedEnded(job)) {
      return List.of(DeclarationRequests.endedWarning(job.id()));
    }
    String subject = "job " + job.id().name();
    return switch (job.status()) {
      case PENDING, IN_PROGRESS -> List.of();
      case PAUSED ->
          List.of(
              job.pause() != null && job.pause().ends()
                  ? subject + " stays paused until " + job.pause().until()
                  : subject + " is paused and stays paused; resume it to let it run");
      case CANCELLED ->
          List.of(
              job.spec().schedule().recurring()
                  ? subject + " is cancelled and stays cancelled; resume it to let it run"
                  : subject + " is cancelled and won't run again; delete it, then create it again");
      case COMPLETED, FAILED, TIMEOUT ->
          List.of(
              "%s has already finished as %s and won't run again; %s"
                  .formatted(subject, job.status().text(), remedyForFinished(job)));
    };
  }

  /// A trigger or a new time would repeat a failed execution's finished work under another ID.
  private static String remedyForFinished(Job job) {
    Schedule schedule = job.spec().schedule();
    // A marker has no execution left to redeliver.
    boolean hasFailed =
        !job.isDeclarationMarker()
            && (job.status() != JobStatus.COMPLETED
                || job.lastOutcome() == Outcome.FAILED
                || job.lastOutcome() == Outcome.TIMEOUT);
    if (schedule instanceof Schedule.After) {
      return hasFailed
          ? "redeliver it, or the predecessor whose failure kept it from running"
          : "trigger it to run it once";
    }
    if (schedule.recurring()) {
      return (hasFailed ? "redeliver its failed execution" : "trigger it to run it once")
          + ", or extend its schedule";
    }
    return hasFailed
        ? "redeliver it, which keeps its execution ID"
        : "trigger it, change its time, or use unique_key instead of an ID";
  }

  /// Returns a warning for each schedule that a deletion ends. The CLI recognizes them by their
  /// start.
  ///
  /// @param ended maps each such job to the deleted job that it depends on
  /// @param refused the jobs that weren't deleted after all
  static List<String> ofDeletion(Map<JobId, JobId> ended, Set<JobId> refused) {
    return ended.entrySet().stream()
        .filter(each -> !refused.contains(each.getValue()))
        .map(each ->
            "the schedule of job %1$s ends, because it depends on %2$s; if you create %2$s again, also store its dependents again, with PUT or apply"
                .formatted(each.getKey().name(), each.getValue().name()))
        .toList();
  }
}
