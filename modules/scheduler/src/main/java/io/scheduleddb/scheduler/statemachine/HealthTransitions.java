package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.job.HealthRecord;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.notification.NotificationRules;
import io.scheduleddb.scheduler.notification.OpenState;
import io.scheduleddb.scheduler.policy.FailedAttempts;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionEvents;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Keeps the [Streak] and the [HealthRecord] of jobs, as part of the commands that run them anyway.
final class HealthTransitions {
  private HealthTransitions() {}

  /// Returns whether an event is that of retries that the next scheduled time has ended.
  static boolean isSuperseded(ExecutionEvents.Ended event) {
    return !event.concluded() && event.outcome() == Outcome.FAILED;
  }

  /// Records and reports the outcome of a recurring job's execution.
  static void concluded(Job job, ExecutionEvents.Ended event, ApplyContext context) {
    Streak before = job.streak();
    Streak streak = before.then(event.outcome(), event.cause().origin().isRedeliveryOrBackfill());
    HealthRecord record = job.healthRecord();
    if (event.outcome() == Outcome.COMPLETED) {
      Job after = update(job, streak, record.succeeded(context.now()), context);
      if (before.notified()) {
        IncidentTransitions.recovered(after, event.due(), before.failures(), context);
      }
      new PendingNotifications(after, context)
          .add(Notification.Kind.COMPLETED, event.due(), Outcome.COMPLETED, 0);
    } else if (streak.failures() > before.failures()) {
      failed(
          update(
              job, streak, record.failed(event.due(), isSuperseded(event), context.now()), context),
          event,
          context);
    } else {
      boolean isLost =
          event.outcome() == Outcome.SKIPPED
              && !context.open(job.number()).regular().before(event.due()).isEmpty();
      update(job, streak, isLost ? lost(record) : record, context);
    }
  }

  private static void failed(Job job, ExecutionEvents.Ended event, ApplyContext context) {
    if (job.streak().failures() >= new PendingNotifications(job, context).rules().after()
        && !(isSuperseded(event) && job.status() == JobStatus.PAUSED)) {
      Notification.Kind kind =
          event.outcome() == Outcome.MISSED ? Notification.Kind.MISSED : Notification.Kind.FAILED;
      IncidentTransitions.raise(job, kind, event.due(), event.outcome(), context);
    }
  }

  /// Passes what a replaced execution has shown on to its successor. Called before it ends.
  static Job replacing(Job job, SlotEntry entry, ApplyContext context) {
    if (!job.spec().schedule().recurring() || !context.tracksHealth()) {
      return job;
    }
    FailedAttempts failed =
        FailedAttempts.of(job, entry, context.notes(), context.writer()::attempts);
    HealthRecord record =
        lost(job.healthRecord())
            .copy(it -> {
              it.replacedSince = Objects.requireNonNullElse(it.replacedSince, entry.due());
              it.failingSince = failed == null ? null : failed.first();
            });
    return update(job, job.streak(), record, context);
  }

  /// Follows the outcomes that don't affect a streak.
  static void ended(ExecutionEvents.Ended event, ApplyContext context) {
    boolean isCancelled = event.outcome() == Outcome.CANCELLED;
    boolean isPassed = event.outcome() == Outcome.SKIPPED && !event.concluded();
    Job job = isCancelled || isPassed ? context.writer().job(event.job()) : null;
    if (job != null && isCancelled) {
      cancelled(job, context);
    } else if (job != null) {
      dependentSkipped(job, event.due(), context);
    }
  }

  /// Forgets the replaced executions once the last of them has been cancelled without a successor.
  private static void cancelled(Job job, ApplyContext context) {
    if (job.healthRecord().replacedSince() != null
        && context.open(job.number()).regular().before(context.now().plusSeconds(1)).isEmpty()) {
      update(job, job.streak(), job.healthRecord().withoutReplaced(), context);
    }
  }

  /// Passes a stall on to a dependent job that has lost a run because of it. That notifies only a
  /// destination that the predecessor doesn't.
  private static void dependentSkipped(Job job, Instant due, ApplyContext context) {
    if (job.status() != JobStatus.PENDING
        || !(job.spec().schedule() instanceof Schedule.After after)
        || !after.recurring()
        || after.outcome().isFailure()) {
      return;
    }
    for (Dependency edge : context.dependencies().predecessors(job.number())) {
      Job predecessor = context.writer().job(edge.predecessor());
      if (predecessor != null && predecessor.healthRecord().stall() != null) {
        blockedBy(predecessor, job, due, context);
        return;
      }
    }
  }

  private static void blockedBy(Job predecessor, Job job, Instant due, ApplyContext context) {
    NotificationRules rules = new PendingNotifications(job, context).rules();
    HealthRecord record = lost(job.healthRecord());
    boolean notifies =
        record.lostTimes() + job.streak().failures() >= rules.after()
            && !Objects.equals(
                rules.address(true),
                new PendingNotifications(predecessor, context).rules().address(true));
    String detail =
        OpenState.detail(
            due,
            "was skipped, because its predecessor \"" + predecessor.id().name() + "\" is stalled");
    update(
        job,
        job.streak(),
        record.stalled(new Stall(JobHealth.Reason.BLOCKED, due, detail, notifies), context.now()),
        context);
    IncidentTransitions.reconcile(job.id(), context);
  }

  /// Reports a recurring job that the server has paused.
  ///
  /// @param outcome null if no execution caused the pause
  static void pausedByServer(
      Job job, Instant due, @Nullable Outcome outcome, ApplyContext context) {
    Stall stall =
        new Stall(JobHealth.Reason.PAUSED, due, Objects.requireNonNullElse(job.reason(), ""), true);
    Job after =
        update(job, job.streak(), job.healthRecord().stalled(stall, context.now()), context);
    IncidentTransitions.raise(after, Notification.Kind.PAUSED, due, outcome, context);
  }

  /// Returns a copy of a job that is being resumed, for which all waiting counts from now.
  static Job resumed(Job job, ApplyContext context) {
    return context.tracksHealth()
        ? job.withHealth(job.healthRecord().restarted().copy(it -> it.resumedAt = context.now()))
        : job;
  }

  /// No rule needs a higher count, so a long stall stops changing the record.
  private static HealthRecord lost(HealthRecord record) {
    return record.copy(
        it -> it.lostTimes = Math.min(it.lostTimes + 1, NotificationRule.MOST_FAILURES));
  }

  private static Job update(Job job, Streak streak, HealthRecord record, ApplyContext context) {
    if (streak.equals(job.streak()) && record.equals(job.healthRecord())) {
      return job;
    }
    Job after = job.withStreak(streak).withHealth(record);
    context.writer().update(job, after);
    return after;
  }
}
