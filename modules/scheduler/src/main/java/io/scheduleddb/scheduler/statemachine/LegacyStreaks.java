package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.Notification.Kind;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionEvents;

/// Reports the outcomes of recurring jobs before log format 21, which has no incidents. A streak of
/// failures is reported once.
final class LegacyStreaks {
  private LegacyStreaks() {}

  static void concluded(Job job, ExecutionEvents.Ended event, ApplyContext context) {
    // Release 1.0 reads a streak that has no outcome as empty, even if a notification was sent for
    // it.
    boolean hasStreak =
        job.streak().last() != null || context.has(LogFeature.STREAK_WITHOUT_OUTCOME);
    Streak before = hasStreak ? job.streak() : Streak.NONE;
    Streak after = before.then(event.outcome(), event.cause().origin().isRedeliveryOrBackfill());
    PendingNotifications pending = new PendingNotifications(job, context);
    if (event.outcome() == Outcome.COMPLETED) {
      if (before.notified()) {
        pending.add(Kind.RECOVERED, event.due(), Outcome.COMPLETED, before.failures());
      }
      pending.add(Kind.COMPLETED, event.due(), Outcome.COMPLETED, 0);
    } else if (after.failures() > before.failures()
        && !after.notified()
        && after.failures() >= pending.rules().after()) {
      Kind kind = after.last() == Outcome.MISSED ? Kind.MISSED : Kind.FAILED;
      if (pending.add(kind, event.due(), after.last(), after.failures())) {
        after = after.asNotified();
      }
    }
    if (!after.equals(before)) {
      context.writer().update(job, job.withStreak(after));
    }
  }
}
