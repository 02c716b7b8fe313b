package io.scheduleddb.scheduler.health;

import static io.scheduleddb.scheduler.health.OpenExecution.latest;

import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.HealthRecord;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.log.IncidentCommand;
import io.scheduleddb.scheduler.health.IdleRules.Idle;
import io.scheduleddb.scheduler.notification.NotificationRules;
import io.scheduleddb.scheduler.notification.OpenState;
import io.scheduleddb.scheduler.policy.ProgressRules;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decides whether an open execution makes its recurring job unhealthy, and whether the job's rule
/// calls for a notification. The module's `DESIGN.md` has a table of these rules.
record StallRules(ProgressRules progress, IdleRules idleRules, Deadlines deadlines) {

  /// Returns the finding for an execution, or null if the job's health shows it already.
  IncidentCommand.@Nullable Finding check(OpenExecution open) {
    Job job = open.job();
    Instant now = progress.now();
    NotificationRules rules = NotificationRules.of(job, open.reader());
    Duration limit = rules.overdueAfter();
    Idle found = idleRules.of(open);
    Idle idle = found == null ? null : stalled(open, found, limit);
    Instant overdueAt =
        limit != null && limit.isPositive() ? exceeded(open, open.overdueAt(limit, now)) : null;
    Stall known = job.healthRecord().stall();
    if (idle == null && overdueAt == null) {
      return found == null && known != null && hasEnded(known, open)
          ? new IncidentCommand.Finding(job.number(), null, now)
          : null;
    }
    boolean notifies =
        limit == null && idle != null ? reachesAfter(open, idle, rules.after()) : overdueAt != null;
    JobHealth.Reason reason = idle == null ? JobHealth.Reason.OVERDUE : idle.reason();
    if (known != null && (known.notifies() || !notifies) && !isNew(reason, open, known)) {
      return null;
    }
    Stall stall =
        new Stall(
            reason,
            open.entry().due(),
            detail(open, idle == null ? open : idle.culprit()),
            notifies || (known != null && known.notifies()));
    return new IncidentCommand.Finding(
        job.number(), stall, idle == null ? Objects.requireNonNull(overdueAt) : idle.since());
  }

  /// Returns whether a stalled execution, which is no longer idle, will take a while to succeed.
  private boolean hasEnded(Stall known, OpenExecution open) {
    return known.due().equals(open.entry().due())
        && (open.isSuspended()
            || (known.reason() != JobHealth.Reason.FAILING && open.hasLongLease(progress.now())));
  }

  /// Several stalled executions must not take turns in changing the reason, and `overdue` replaces
  /// none, because it names no cause.
  private static boolean isNew(JobHealth.Reason reason, OpenExecution open, Stall known) {
    return reason != JobHealth.Reason.OVERDUE
        && reason != known.reason()
        && (known.due().equals(open.entry().due())
            || open.reader().openExecutions().entry(open.entry().job(), known.due()) == null);
  }

  /// Returns the state of an execution that has been idle for too long, or null.
  private @Nullable Idle stalled(OpenExecution open, Idle found, @Nullable Duration limit) {
    HealthRecord record = open.job().healthRecord();
    Idle idle = found.after(record.lastSuccess(), record.resumedAt());
    if (deadlines.hasPassed(idle.since().plus(JobHealth.PATIENCE))
        && !isOvertaken(open, found)
        && (idle.reason() != JobHealth.Reason.BLOCKED || costsATime(open, idle))) {
      return idle;
    }
    if (open.job().spec().notifications().overdueAfter() != null
        || NotificationRule.NEVER_OVERDUE.equals(limit)) {
      return null;
    }
    Duration day = JobHealth.LONGEST_WAIT;
    Instant at =
        latest(found.waitingSince().plus(day), open.inheritedOverdueAt(day, progress.now()));
    // A worker has been there within the hour, or the rule above would have applied.
    JobHealth.Reason reason =
        found.reason() == JobHealth.Reason.NO_WORKER ? JobHealth.Reason.OVERDUE : found.reason();
    return exceeded(open, at) == null
        ? null
        : new Idle(reason, at.minus(day), at.minus(day), found.culprit());
  }

  private boolean costsATime(OpenExecution open, Idle idle) {
    SlotEntry entry = open.entry();
    return !entry.cause().origin().isRedeliveryOrBackfill()
        && !open.reader().hasOpenExecutionBefore(entry.job(), entry.due())
        && new LostTimes(open, idle.since(), progress.now(), deadlines).reach(1);
  }

  /// Returns whether the failures and lost times reach a rule's `after`, with the stalled
  /// execution.
  private boolean reachesAfter(OpenExecution open, Idle idle, int after) {
    return new LostTimes(open, idle.since(), progress.now(), deadlines)
        .reachWithDays(
            after - 1 - open.job().healthRecord().failuresSinceSuccess(open.job().streak()));
  }

  /// Returns whether the job has recovered although this execution was stalled, and it delays no
  /// other. It would otherwise be reported again after every success.
  private static boolean isOvertaken(OpenExecution open, Idle idle) {
    Instant recoveredAt = open.job().healthRecord().recoveredAt();
    return recoveredAt != null
        && idle.since().plus(JobHealth.PATIENCE).isBefore(recoveredAt)
        && open.entry().state() != ExecutionState.Untimed.QUEUED
        && (open.job().spec().policies().overlap() == Policies.Overlap.ALLOW
            || open.entry().cause().origin().isRedeliveryOrBackfill());
  }

  /// Returns a deadline if the execution has exceeded it, and otherwise null.
  private @Nullable Instant exceeded(OpenExecution open, Instant at) {
    return deadlines.hasPassedSinceRecovery(at, open.job()) && !open.isBehindAnother() ? at : null;
  }

  private String detail(OpenExecution open, OpenExecution culprit) {
    String activity =
        OpenState.of(culprit.job(), culprit.entry(), progress).activity()
            + (idleRules.hasBusyWorkers(culprit) ? "; its workers are busy with other jobs" : "");
    return OpenState.detail(
        open.entry().due(),
        culprit.entry().equals(open.entry())
            ? activity
            : "is waiting for its child \"%s\", which %s"
                .formatted(
                    culprit.job().id().name(),
                    OpenState.isCoveredWith(open.job(), culprit.job()) ? activity : "is stalled"));
  }
}
