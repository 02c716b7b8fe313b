package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.Notification.Kind;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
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
import org.jspecify.annotations.Nullable;

/// Reports outcomes. Since log format 21, [HealthTransitions] does that for recurring jobs.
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
    if (isExpectedMiss(job, outcome, event.reason(), context)) {
      if (!Pause.REASON.equals(event.reason())) {
        HealthTransitions.overtaken(job, context);
      }
      return;
    }
    if (job.id().isNotification()) {
      context.telemetry().notified(outcome);
      IncidentTransitions.carrierEnded(job, context);
    }
    boolean recurring = job.spec().schedule().recurring();
    if (recurring && context.tracksHealth()) {
      HealthTransitions.concluded(job, event, context);
      return;
    }
    // Release 1.0 reads a streak that has no outcome as empty, even if a notification was sent for
    // it.
    boolean hasStreak =
        recurring
            && (job.streak().last() != null || context.has(LogFeature.STREAK_WITHOUT_OUTCOME));
    Streak before = hasStreak ? job.streak() : Streak.NONE;
    Streak after = before.then(outcome, event.cause().origin().isRedeliveryOrBackfill());
    if (outcome == Outcome.COMPLETED) {
      completed(job, event.due(), before, context);
    } else if (after.failures() > before.failures() && !after.notified()) {
      after = failed(job, event.due(), after, context) ? after.asNotified() : after;
    }
    if (recurring && !after.equals(before)) {
      context.writer().update(job, job.withStreak(after));
    }
  }

  /// Returns whether a missed execution doesn't count as a failure: it was due during a pause, or a
  /// newer execution is delivered instead.
  private static boolean isExpectedMiss(
      Job job, Outcome outcome, @Nullable String reason, ApplyContext context) {
    Instant next = job.nextDue();
    return outcome == Outcome.MISSED
        && (Pause.REASON.equals(reason) || (next != null && !next.isAfter(context.now())));
  }

  private static void completed(Job job, Instant due, Streak before, ApplyContext context) {
    PendingNotifications pending = new PendingNotifications(job, context);
    if (before.notified()) {
      pending.add(Kind.RECOVERED, due, Outcome.COMPLETED, before.failures());
    }
    pending.add(Kind.COMPLETED, due, Outcome.COMPLETED, 0);
  }

  /// Stores a failure notification if the rules call for one; returns whether it did.
  private static boolean failed(Job job, Instant due, Streak streak, ApplyContext context) {
    PendingNotifications pending = new PendingNotifications(job, context);
    Kind kind = streak.last() == Outcome.MISSED ? Kind.MISSED : Kind.FAILED;
    return (!job.spec().schedule().recurring() || streak.failures() >= pending.rules().after())
        && pending.add(kind, due, streak.last(), streak.failures());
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
