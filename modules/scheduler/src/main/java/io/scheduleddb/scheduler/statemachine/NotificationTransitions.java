package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.Notification.Kind;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.NotificationStore.Recipient;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionEvents;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Reports the outcomes of one-time jobs, and passes those of recurring jobs to
/// [HealthTransitions].
///
/// A notification is stored in the same transaction as the outcome that it reports, so none is
/// lost. The leader then creates a job that delivers the notification, with the same retries,
/// signatures and egress rules as any other call.
final class NotificationTransitions {
  private NotificationTransitions() {}

  /// Reports a concluded execution. Its job has already advanced.
  static void ended(ExecutionEvents.Ended event, ApplyContext context) {
    Outcome outcome = event.outcome();
    boolean counts =
        (event.concluded() || event.isSuperseded()) && context.has(LogFeature.NOTIFICATIONS);
    Job job = counts ? context.writer().job(event.job()) : null;
    if (job == null) {
      return;
    }
    StoredReason reason = StoredReason.of(event.reason());
    if (outcome == Outcome.MISSED && DroppedTimeTransitions.isExpectedMiss(job, reason, context)) {
      if (!reason.isPause()) {
        HealthTransitions.overtaken(job, context);
      }
      return;
    }
    if (job.id().isNotification()) {
      context.telemetry().notified(outcome);
      IncidentTransitions.carrierEnded(job, context);
    }
    if (!job.spec().schedule().recurring()) {
      reportOneTime(job, event, context);
    } else if (context.tracksHealth()) {
      HealthTransitions.concluded(job, event, context);
    } else {
      LegacyStreaks.concluded(job, event, context);
    }
  }

  private static void reportOneTime(Job job, ExecutionEvents.Ended event, ApplyContext context) {
    Outcome outcome = event.outcome();
    PendingNotifications pending = new PendingNotifications(job, context);
    switch (outcome) {
      case COMPLETED -> pending.add(Kind.COMPLETED, event.due(), outcome, 0);
      case FAILED, TIMEOUT, UNKNOWN -> pending.add(Kind.FAILED, event.due(), outcome, 1);
      case MISSED -> pending.add(Kind.MISSED, event.due(), outcome, 1);
      case SKIPPED, CANCELLED -> {}
    }
  }

  /// Called when this execution's outcome has paused its job. The notification about the pause also
  /// serves as the failure notification.
  static void paused(Job job, Instant due, ApplyContext context) {
    Streak streak = job.streak();
    Outcome outcome = Objects.requireNonNullElse(streak.last(), Outcome.FAILED);
    if (job.spec().schedule().recurring() && context.tracksHealth()) {
      HealthTransitions.pausedByServer(job, due, outcome, context);
    } else if (new PendingNotifications(job, context)
            .add(Kind.PAUSED, due, outcome, streak.failures())
        && !streak.notified()) {
      context.writer().update(job, job.withStreak(streak.asNotified()));
    }
  }

  /// Returns whether this outcome makes the job reach its `pause_after_failures`.
  static boolean isLastFailure(Job job, SlotEntry entry, Outcome outcome) {
    int most = job.spec().policies().pauseAfterFailures();
    Streak before = HealthTransitions.towardPause(job);
    Streak after = before.then(outcome, entry.cause().origin().isRedeliveryOrBackfill());
    return most > 0
        && after.failures() >= most
        && after.failures() > before.failures()
        && job.spec().schedule().recurring()
        && job.status() != JobStatus.PAUSED
        && !job.status().isFinal();
  }

  static Reply send(NotificationCommand.SendNotifications send, ApplyContext context) {
    if (isStale(send, context)) {
      return new Reply.Stale();
    }
    if (!NotificationOverflow.admit(send, context)) {
      return Refusals.refused(Problem.Kind.LIMITED, "the namespace has no room for notifications");
    }
    List<Job> stored = new ArrayList<>();
    for (JobCommand.CreateJob job : send.jobs()) {
      // Don't overwrite a job that has this ID, and don't notify a deleted namespace.
      JobId id = job.spec().id();
      if (context.writer().job(id) == null && NamespaceLimits.exists(id.namespace(), context)) {
        stored.add(NewJobs.store(job, context).job());
      }
    }
    if (context.tracksHealth()) {
      IncidentTransitions.sending(send, stored, context);
    }
    context.writer().notifications().remove(send.last());
    return new Reply.Done();
  }

  private static boolean isStale(NotificationCommand.SendNotifications send, ApplyContext context) {
    List<Notification> pending =
        context.writer().notifications().notifications(Recipient.of(send.last()), 1);
    if (pending.isEmpty()) {
      return true;
    }
    Notification.Place oldest = pending.getFirst().place();
    return send.first() != null && context.has(LogFeature.EXACT_NOTIFICATION_RANGES)
        ? !oldest.equals(send.first())
        : oldest.isBehind(send.last());
  }

  static Reply defaults(NotificationCommand.SetDefaultNotifications set, ApplyContext context) {
    if (!context.writer().notifications().defaults().equals(set.notifications())) {
      context.writer().notifications().defaults(set.notifications());
    }
    return new Reply.Done();
  }
}
