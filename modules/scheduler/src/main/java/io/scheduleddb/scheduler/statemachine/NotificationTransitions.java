package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.Notification.Kind;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.store.NotificationStore.Recipient;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.notification.NotificationRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionEvents;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Tracks the failure streaks of jobs and stores their notifications.
///
/// A notification is stored in the same transaction as the outcome that it reports, so none is
/// lost. The leader then creates a job that delivers the notification, with the same retries,
/// signatures and egress rules as any other call.
final class NotificationTransitions {
  private NotificationTransitions() {}

  /// Reports a concluded execution. Its job has already advanced.
  static void ended(ExecutionEvents.Ended event, ApplyContext context) {
    Outcome outcome = event.outcome();
    boolean counts = event.concluded() && context.has(LogFeature.NOTIFICATIONS);
    Job job = counts ? context.writer().job(event.job()) : null;
    if (job == null || isExpectedMiss(job, outcome, event.reason(), context)) {
      return;
    }
    if (job.id().isNotification()) {
      context.telemetry().notified(outcome);
    }
    boolean recurring = job.spec().schedule().recurring();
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
    NotificationRules rules = rules(job, context);
    Outcome outcome = Outcome.COMPLETED;
    if (before.notified()) {
      JobEvent recovery = new JobEvent(Kind.RECOVERED, job, due, outcome, before.failures());
      add(rules, recovery, context);
    }
    add(rules, new JobEvent(Kind.COMPLETED, job, due, outcome, 0), context);
  }

  /// Stores a failure notification if the rules call for one; returns whether it did.
  private static boolean failed(Job job, Instant due, Streak streak, ApplyContext context) {
    NotificationRules rules = rules(job, context);
    NotificationRule rule = rules.rule(true);
    boolean recurring = job.spec().schedule().recurring();
    if (rule == null || (recurring && streak.failures() < rule.after())) {
      return false;
    }
    Outcome outcome = Objects.requireNonNull(streak.last());
    Kind kind = outcome == Outcome.MISSED ? Kind.MISSED : Kind.FAILED;
    return add(rules, new JobEvent(kind, job, due, outcome, streak.failures()), context);
  }

  /// Called when this execution's outcome has paused its job. The notification about the pause also
  /// serves as the failure notification.
  static void paused(Job job, Instant due, ApplyContext context) {
    Streak streak = job.streak();
    Outcome outcome = Objects.requireNonNullElse(streak.last(), Outcome.FAILED);
    JobEvent pause = new JobEvent(Kind.PAUSED, job, due, outcome, streak.failures());
    if (add(rules(job, context), pause, context) && !streak.notified()) {
      context.writer().update(job, job.withStreak(streak.asNotified()));
    }
  }

  /// Returns whether this outcome makes the job reach its `pause_after_failures`.
  static boolean isLastFailure(Job job, SlotEntry entry, Outcome outcome) {
    int most = job.spec().policies().pauseAfterFailures();
    Streak after = job.streak().then(outcome, entry.cause().origin().isRedeliveryOrBackfill());
    return most > 0
        && after.failures() >= most
        && after.failures() > job.streak().failures()
        && job.spec().schedule().recurring()
        && job.status() != JobStatus.PAUSED
        && !job.status().isFinal();
  }

  private static NotificationRules rules(Job job, ApplyContext context) {
    String name = job.spec().placement().queue();
    Queue queue = name == null ? null : context.queues().settings(name);
    JobNotifications all = context.writer().notifications().defaults();
    NamespaceName namespaceName = job.id().namespace();
    Namespace namespace = context.writer().namespaces().namespace(namespaceName);
    return NotificationRules.of(namespaceName, job.spec().notifications(), queue, namespace, all);
  }

  /// An event that may cause a notification.
  private record JobEvent(Kind kind, Job job, Instant due, Outcome outcome, int failures) {}

  /// Stores a notification; returns false if the rule has no recipient.
  private static boolean add(NotificationRules rules, JobEvent event, ApplyContext context) {
    String address = rules.address(event.kind != Kind.COMPLETED);
    if (address == null) {
      return false;
    }
    long index = context.position().index();
    Notification.Place place =
        new Notification.Place(
            address, mayBeSummarized(rules, event), index, event.job.number(), event.due);
    context
        .writer()
        .notifications()
        .add(new Notification(place, event.kind, event.outcome, event.failures, context.now()));
    NotificationOverflow.bound(place, context);
    context.effects().add(new Inbox.Message.NotificationsPending());
    return true;
  }

  /// Returns whether the notification may be included in a digest. The alerts of recurring jobs may
  /// not, because a digest can't open or resolve the alert of a single job. They also need no
  /// digest, because a recurring job reports each failure streak only once.
  private static boolean mayBeSummarized(NotificationRules rules, JobEvent event) {
    if (event.kind == Kind.COMPLETED) {
      return false;
    }
    NotificationDestination destination = Objects.requireNonNull(rules.rule(true)).destination();
    return !event.job.spec().schedule().recurring()
        || !Objects.requireNonNull(destination).format().opensAlerts();
  }

  static Reply send(NotificationCommand.SendNotifications send, ApplyContext context) {
    if (isStale(send, context)) {
      return new Reply.Stale();
    }
    if (!NotificationOverflow.admit(send, context)) {
      return Refusals.refused(Problem.Kind.LIMITED, "the namespace has no room for notifications");
    }
    context.writer().notifications().remove(send.last());
    for (JobCommand.CreateJob job : send.jobs()) {
      // Don't overwrite a job that has this ID, and don't notify a deleted namespace.
      JobId id = job.spec().id();
      if (context.writer().job(id) == null && NamespaceLimits.exists(id.namespace(), context)) {
        NewJobs.store(job, context);
      }
    }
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
