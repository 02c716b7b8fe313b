package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.DurationText;
import io.scheduleddb.api.JsonText;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.scheduler.policy.ProgressRules;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an overdue execution is doing.
///
/// @param activity a predicate, such as `is still running`
public record OpenState(ExecutionProgress progress, String activity) {

  /// Reads the state of an execution on the leader.
  public static OpenState of(Job job, SlotEntry entry, ProgressRules rules) {
    JobStore.Reader reader = rules.store();
    ExecutionProgress progress =
        ProgressRules.refined(rules.of(entry, job.id(), job.status()), entry, reader);
    String activity =
        switch (progress) {
          case ExecutionProgress.Running _ -> "is still running";
          case ExecutionProgress.Retrying _ -> "is waiting for attempt " + entry.attempt();
          case ExecutionProgress.NotDue(Instant at) -> "is postponed until " + at;
          case ExecutionProgress.SuspendedInPause _ -> "is held by a pause";
          case ExecutionProgress.Waiting(var obstacle) ->
              "is waiting for " + describe(obstacle, entry, reader);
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

  /// Returns the clause that describes the execution at `due`.
  public static String detail(Instant due, String activity) {
    return "its execution of " + JsonText.MILLIS.format(due) + " " + activity;
  }

  /// Returns a job's health, with the handler that its stalled execution waits for now. The stored
  /// detail names the one that it had when the stall was found.
  public static @Nullable JobHealth currentHealth(Job job, JobStore.Reader reader) {
    JobHealth health = JobHealth.of(job);
    Stall stall = job.healthRecord().stall();
    if (health == null || stall == null || stall.reason() != JobHealth.Reason.NO_WORKER) {
      return health;
    }
    // A later execution may have replaced the stalled one.
    SlotEntry entry =
        OpenExecutions.of(reader, job.number()).after(stall.due().minusMillis(1)).first();
    QueueTicket ticket = entry == null ? null : ticket(entry, reader.queues());
    if (ticket == null
        || ticket.stage() != QueueTicket.Stage.READY
        || stall.detail().contains(worker(ticket))) {
      return health;
    }
    return new JobHealth(
        health.reason(),
        health.since(),
        detail(ticket.due(), "is waiting for " + worker(ticket)),
        health.lastSuccess());
  }

  /// Returns the execution's `waiting_for` in the API, or null.
  @Nullable String waitingFor() {
    return switch (progress) {
      case ExecutionProgress.Waiting waiting -> waiting.obstacle().text();
      case ExecutionProgress.Suspended suspended -> suspended.awaited().text();
      case ExecutionProgress.SuspendedInPause _ -> ExecutionProgress.Obstacle.JOB_PAUSED.text();
      case ExecutionProgress.Running _, ExecutionProgress.Retrying _, ExecutionProgress.NotDue _ ->
          null;
    };
  }

  private static String describe(
      ExecutionProgress.Obstacle obstacle, SlotEntry entry, JobStore.Reader reader) {
    return switch (obstacle) {
      case QUEUE, WORKER -> inQueue(entry, reader.queues());
      case EARLIER_EXECUTION -> "an earlier execution";
      case JOB_PAUSED, DELIVERIES_PAUSED -> "the end of a pause";
      case CAPACITY -> reader.writeBudget().isHeld() ? "free disk space" : "capacity to start";
    };
  }

  private static @Nullable QueueTicket ticket(SlotEntry entry, QueueStore.Reader queues) {
    return queues.standing(QueuePlacement.NONE, entry.job(), entry.due()).ticket();
  }

  private static String worker(QueueTicket ticket) {
    return "a worker with the handler \"" + ResumableHandlers.plain(ticket.handler()) + "\"";
  }

  private static String inQueue(SlotEntry entry, QueueStore.Reader queues) {
    QueueTicket ticket = ticket(entry, queues);
    if (ticket == null) {
      return "its turn";
    }
    Queue queue = queues.queue(ticket.placement().name());
    String name = "queue \"" + NamespaceName.local(ticket.placement().name()) + "\"";
    if (queue != null && queue.paused()) {
      return name + ", which is paused" + (queue.reason() == null ? "" : ": " + queue.reason());
    }
    if (!ticket.isPromoted() && ticket.placement().jobKey() != null) {
      return "concurrency_key \"" + ticket.placement().jobKey() + "\"";
    }
    return ticket.work() == null
        ? "the limits of " + name
        : worker(ticket)
            + (queue != null && queue.limitsStarts() ? ", or for the limits of " + name : "");
  }
}
