package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.HealthRecord;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.scheduler.policy.FailedAttempts;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionEvents;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Keeps the [Streak] and the [HealthRecord] of jobs, as part of the commands that run them anyway.
final class HealthTransitions {
  private HealthTransitions() {}

  /// Returns the failures of a job that count toward `pause_after_failures`, as a streak.
  static Streak towardPause(Job job) {
    Streak all = job.streak();
    HealthRecord record = job.healthRecord();
    return new Streak(
        all.last(), record.failuresSinceSuccess(all) - record.supersededFailures(), all.notified());
  }

  /// Records and reports the outcome of a recurring job's execution.
  static void concluded(Job job, ExecutionEvents.Ended event, ApplyContext context) {
    boolean isOrdered = context.has(LogFeature.ORDERED_RECOVERY);
    switch (event.outcome()) {
      case COMPLETED -> completed(job, event, isOrdered, context);
      case FAILED, TIMEOUT, MISSED, UNKNOWN -> failed(job, event, isOrdered, context);
      case SKIPPED -> {
        HealthRecord record = job.healthRecord();
        boolean isLost = !context.open(job.number()).regular().before(event.due()).isEmpty();
        update(
            job, job.streak(), isLost ? record.withLostTime() : record.withoutReplaced(), context);
      }
      case CANCELLED -> {}
    }
  }

  private static void completed(
      Job job, ExecutionEvents.Ended event, boolean isOrdered, ApplyContext context) {
    Streak before = job.streak();
    HealthRecord record = job.healthRecord();
    boolean recovers =
        !(isOrdered
            && event.cause().origin().isRedeliveryOrBackfill()
            && record.hasTroubleAfter(event.due()));
    if (recovers && staysStopped(job, context)) {
      HealthRecord stopped =
          record
              .succeeded(context.now())
              .copy(it -> {
                it.recoveredAt = record.recoveredAt();
                it.unhealthySince = record.unhealthySince();
                it.stall = record.stall();
              });
      Job after =
          update(job, new Streak(Outcome.COMPLETED, 0, before.notified()), stopped, context);
      reportSuccess(after, event, context);
      return;
    }
    // Every success restarts the count toward a pause.
    Job after =
        recovers
            ? update(
                job,
                before.then(Outcome.COMPLETED, false),
                record.succeeded(context.now()),
                context)
            : update(
                job,
                before,
                record.copy(it -> {
                  it.lastSuccess = context.now();
                  it.supersededFailures = record.failuresSinceSuccess(before);
                }),
                context);
    if (recovers && before.notified()) {
      IncidentTransitions.resolve(
          after,
          Notification.Kind.RECOVERED,
          event.due(),
          Outcome.COMPLETED,
          before.failures(),
          context);
    }
    reportSuccess(after, event, context);
  }

  /// Returns whether the server has paused a job. A success then proves that its work can be done,
  /// but `recovered` would hide that its schedule has stopped.
  private static boolean staysStopped(Job job, ApplyContext context) {
    Stall stall = job.healthRecord().stall();
    return job.status() == JobStatus.PAUSED
        && stall != null
        && stall.reason() == JobHealth.Reason.PAUSED
        && context.has(LogFeature.PAUSE_OUTLASTS_SUCCESS);
  }

  private static void reportSuccess(Job job, ExecutionEvents.Ended event, ApplyContext context) {
    new PendingNotifications(job, context)
        .add(Notification.Kind.COMPLETED, event.due(), Outcome.COMPLETED, 0);
  }

  private static void failed(
      Job job, ExecutionEvents.Ended event, boolean isOrdered, ApplyContext context) {
    boolean isRepeated = event.cause().origin().isRedeliveryOrBackfill();
    Streak streak = job.streak().then(event.outcome(), isRepeated);
    Streak counted = towardPause(job);
    boolean counts = counted.then(event.outcome(), isRepeated).failures() > counted.failures();
    HealthRecord record = job.healthRecord();
    Instant known = record.failedDue();
    Instant latest = isOrdered && known != null && known.isAfter(event.due()) ? known : event.due();
    if (streak.failures() > job.streak().failures()) {
      HealthRecord failed = record.failed(latest, counts && !event.isSuperseded(), context.now());
      report(update(job, streak, failed, context), event, context);
    } else {
      // A failed redelivery doesn't lengthen the streak, but can be its first failure that counts.
      update(
          job,
          streak,
          record.copy(it -> {
            it.supersededFailures -= counts ? 1 : 0;
            it.failedDue = isOrdered ? latest : known;
          }),
          context);
    }
  }

  private static void report(Job job, ExecutionEvents.Ended event, ApplyContext context) {
    if (job.healthRecord().failuresSinceSuccess(job.streak())
            >= new PendingNotifications(job, context).rules().after()
        && !(event.isSuperseded() && job.status() == JobStatus.PAUSED)) {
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
        job.healthRecord()
            .withLostTime()
            .copy(it -> {
              it.replacedSince = Objects.requireNonNullElse(it.replacedSince, entry.due());
              it.failingSince = failed == null ? null : failed.first();
              it.expiredAt = failed == null ? null : it.expiredAt;
            });
    return update(job, job.streak(), record, context);
  }

  /// Follows the outcomes that don't affect a streak.
  static void ended(ExecutionEvents.Ended event, ApplyContext context) {
    boolean isCancelled = event.outcome() == Outcome.CANCELLED;
    boolean isPassed = event.outcome() == Outcome.SKIPPED && !event.concluded();
    Job job = isCancelled || isPassed ? context.writer().job(event.job()) : null;
    if (job != null && isCancelled) {
      cancelled(job, event, context);
    } else if (job != null) {
      BlockedDependents.skipped(job, event.due(), context);
    }
  }

  /// Ends a stall whose last execution was cancelled, or follows a replaced lease to its end.
  private static void cancelled(Job job, ExecutionEvents.Ended event, ApplyContext context) {
    HealthRecord record = job.healthRecord();
    if ((record.replacedSince() == null && record.stall() == null)
        || job.status() == JobStatus.PAUSED) {
      return;
    }
    // A trigger's scheduled time can be a few milliseconds ahead.
    if (context.open(job.number()).regular().before(context.now().plusSeconds(1)).isEmpty()) {
      update(job, job.streak(), record.restarted(), context);
    } else if (event.concluded() && record.replacedSince() != null) {
      for (Attempt last : context.writer().lastAttempts(job.number(), event.due(), 1)) {
        boolean hasFailed = last.result().errorType() == ErrorType.LEASE_EXPIRED;
        Instant since =
            hasFailed
                ? Objects.requireNonNullElse(record.failingSince(), context.now())
                : last.number() > 1 ? record.failingSince() : null;
        update(
            job,
            job.streak(),
            record.copy(it -> {
              it.failingSince = since;
              it.expiredAt = hasFailed ? context.now() : null;
            }),
            context);
      }
    }
  }

  /// Notes an execution that was missed in favor of a newer one, which may have to wait just as
  /// long.
  static void overtaken(Job job, ApplyContext context) {
    if (job.spec().schedule().recurring()
        && job.healthRecord().replacedSince() == null
        && context.tracksHealth()) {
      update(
          job,
          job.streak(),
          job.healthRecord().copy(it -> it.replacedSince = context.now()),
          context);
    }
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

  private static Job update(Job job, Streak streak, HealthRecord record, ApplyContext context) {
    if (streak.equals(job.streak()) && record.equals(job.healthRecord())) {
      return job;
    }
    Job after = job.withStreak(streak).withHealth(record);
    context.writer().update(job, after);
    return after;
  }
}
