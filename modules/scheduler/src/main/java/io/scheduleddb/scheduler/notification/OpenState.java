package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.DurationText;
import io.scheduleddb.api.JsonText;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.service.Obstacle;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.policy.ObstacleRules;
import io.scheduleddb.scheduler.policy.ObstacleText;
import io.scheduleddb.scheduler.policy.ProgressRules;
import io.scheduleddb.scheduler.policy.Upstream;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an overdue execution is doing.
///
/// @param activity a predicate, such as `is still running`
public record OpenState(ExecutionProgress progress, String activity) {

  /// Reads the state of a job's execution at `due`. Returns null if it has ended.
  public static @Nullable OpenState at(Job job, Instant due, ProgressRules rules) {
    JobStore.Reader reader = rules.store();
    SlotEntry entry = reader.openExecutions().entry(job.number(), due);
    if (entry == null && job.spec().schedule() instanceof Schedule.After after) {
      if (Upstream.isAwaited(job, due, reader)) {
        return new OpenState(
            new ExecutionProgress.Waiting(Obstacle.Kind.PREDECESSORS), behind(job, due, rules));
      }
      // A one-time job gets its scheduled time only when it is unblocked.
      entry = after.recurring() ? null : OpenExecutions.of(reader, job.number()).after(due).first();
    }
    return entry == null ? null : of(job, entry, rules);
  }

  /// Reads the state of an execution.
  public static OpenState of(Job job, SlotEntry entry, ProgressRules rules) {
    JobStore.Reader reader = rules.store();
    ExecutionProgress progress = rules.refined(rules.of(entry, job.id(), job.status()), entry);
    String activity =
        switch (progress) {
          case ExecutionProgress.Running _ -> "is still running";
          case ExecutionProgress.Retrying _ -> "is waiting for attempt " + entry.attempt();
          case ExecutionProgress.NotDue(Instant at) -> "is postponed until " + at;
          case ExecutionProgress.SuspendedInPause _ -> "is held by a pause";
          case ExecutionProgress.Waiting _ ->
              "is waiting for " + ObstacleText.of(rules.obstacles().of(entry));
          case ExecutionProgress.Suspended(var awaited, Instant until) ->
              switch (awaited) {
                case EVENT -> "is waiting for an event";
                case CHILDREN -> "is waiting for its children";
                case SLEEP, STEP, FAILURE ->
                    StepRecords.stateOf(reader.notes(), entry).snoozedUntil == null
                        ? "is sleeping until " + until
                        : "is still snoozing";
              };
        };
    List<Attempt> failed =
        entry.isFirst() ? List.of() : reader.lastAttempts(entry.job(), entry.due(), 1);
    return new OpenState(
        progress,
        failed.isEmpty()
            ? activity
            : activity
                + "; the last error was: "
                + DurationText.inStored(NotificationText.cause(failed.getFirst())));
  }

  /// Names the predecessor that a job waits for, and the job before that which is late.
  private static String behind(Job job, Instant due, ProgressRules rules) {
    Upstream.Late late = new Upstream(rules.store()).late(job, due);
    if (late == null) {
      Instant run = DependentRun.of(job, due);
      return "is waiting for "
          + ObstacleText.of(ObstacleRules.predecessors(job, run, rules.store()));
    }
    String text = "is waiting for its predecessor \"" + late.predecessor() + "\"";
    if (!isCoveredWith(job, late.job())) {
      return text;
    }
    String name = late.job().id().name();
    return text
        + (name.equals(late.predecessor()) ? "" : ", and that for \"" + name + "\"")
        + ", which "
        + (late.entry() == null ? "is paused" : of(late.job(), late.entry(), rules).activity());
  }

  /// Returns whether every API key that covers `job` also covers `other`. All of them can read the
  /// job's health, which must not reveal the errors of a job that they can't read.
  public static boolean isCoveredWith(Job job, Job other) {
    QueuePlacement placement = job.spec().placement();
    return (!placement.isNamed() || placement.name().equals(other.spec().placement().name()))
        && other.spec().labels().entrySet().containsAll(job.spec().labels().entrySet());
  }

  /// Returns the clause that describes the execution at `due`.
  public static String detail(Instant due, String activity) {
    return "its execution of " + JsonText.MILLIS.format(due) + " " + activity;
  }

  /// Returns the execution's `waiting_for` in the API, or null.
  @Nullable String waitingFor() {
    return switch (progress) {
      case ExecutionProgress.Waiting waiting -> waiting.obstacle().text();
      case ExecutionProgress.Suspended suspended -> suspended.awaited().text();
      case ExecutionProgress.SuspendedInPause _ -> Obstacle.Kind.JOB_PAUSED.text();
      case ExecutionProgress.Running _, ExecutionProgress.Retrying _, ExecutionProgress.NotDue _ ->
          null;
    };
  }
}
