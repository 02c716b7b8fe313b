package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.HealthRecord;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.log.IncidentCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Ends the failure of a recurring job that someone has handled by hand.
final class AcknowledgmentTransitions {
  private AcknowledgmentTransitions() {}

  static Reply acknowledge(IncidentCommand.AcknowledgeFailure command, ApplyContext context) {
    Job job = context.writer().job(command.id());
    if (job == null) {
      return Refusals.notFound(command.id());
    }
    String conflict = conflict(job, context);
    if (conflict != null) {
      return Refusals.refused(Problem.Kind.CONFLICT, "job \"" + job.id() + "\" " + conflict);
    }
    Streak streak = job.streak();
    Job after =
        job.withStreak(new Streak(streak.last(), 0, false))
            .withHealth(job.healthRecord().acknowledged(streak));
    context.writer().update(job, after);
    if (streak.notified()) {
      IncidentTransitions.resolve(
          after,
          Notification.Kind.ACKNOWLEDGED,
          troubledTime(job.healthRecord(), context.now()),
          streak.failures() == 0 ? null : streak.last(),
          streak.failures(),
          context);
    }
    return new Reply.Changed(after);
  }

  private static @Nullable String conflict(Job job, ApplyContext context) {
    if (!job.spec().schedule().recurring()) {
      return "is a one-time job; only the failure of a recurring or manual job can be acknowledged";
    }
    if (job.status() == JobStatus.CANCELLED) {
      return "is cancelled, which has already resolved its alert";
    }
    // The next check would report the same execution again.
    Stall stall = job.healthRecord().stall();
    return stall != null
            && stall.reason() != JobHealth.Reason.PAUSED
            && (context.entry(job, stall.due()) != null
                || (stall.reason() == JobHealth.Reason.OVERDUE
                    && OverdueTransitions.awaitsPredecessors(job, stall.due(), context)))
        ? "is stalled; remove the cause or cancel its execution of " + stall.due() + " first"
        : null;
  }

  /// Returns the scheduled time of the execution that made the job unhealthy, or else `now`.
  private static Instant troubledTime(HealthRecord record, Instant now) {
    Instant failedDue = record.failedDue();
    Stall stall = record.stall();
    return failedDue != null ? failedDue : stall != null ? stall.due() : now;
  }
}
