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
    if (idle == null && limit == null) {
      idle = blockedByKey(open);
    }
    Instant overdueAt =
        limit != null && limit.isPositive() ? exceeded(open, open.overdueAt(limit, now)) : null;
    Instant losingSince = followsDayRules(job, limit) ? losingSince(open) : null;
    if (losingSince != null) {
      idle = idle != null ? idle : new Idle(JobHealth.Reason.OVERDUE, losingSince, losingSince);
      if (limit != null && overdueAt == null) {
        overdueAt = exceeded(open, losingSince.plus(limit));
      }
    }
    Stall known = job.healthRecord().stall();
    boolean continues = found == null && known != null && hasEnded(known, open);
    if (idle == null && overdueAt == null) {
      return continues ? new IncidentCommand.Finding(job.number(), null, now) : null;
    }
    boolean notifies =
        limit == null && idle != null ? reachesAfter(open, idle, rules.after()) : overdueAt != null;
    JobHealth.Reason reason = idle == null ? JobHealth.Reason.OVERDUE : idle.reason();
    if (known != null
        && (known.notifies() || !notifies)
        && !(continues ? reason != known.reason() : isNew(reason, open, known))) {
      return null;
    }
    Stall stall =
        new Stall(
            reason,
            open.entry().due(),
            idleRules.text().of(job, open.entry()),
            notifies || (known != null && known.notifies()));
    return new IncidentCommand.Finding(
        job.number(), stall, idle == null ? Objects.requireNonNull(overdueAt) : idle.since());
  }

  /// Returns the state of an execution that reports a key after an hour, or null.
  private @Nullable Idle blockedByKey(OpenExecution open) {
    BlockedKeyRules.Finding key = BlockedKeyRules.of(open, progress.now());
    if (key == null || exceeded(open, key.since().plus(JobHealth.PATIENCE)) == null) {
      return null;
    }
    JobHealth.Reason reason = key.isHolder() ? JobHealth.Reason.OVERDUE : JobHealth.Reason.BLOCKED;
    return new Idle(reason, key.since(), key.since());
  }

  /// A job's own `overdue_after` replaces the rules that apply after a day, and `none` ends them.
  private static boolean followsDayRules(Job job, @Nullable Duration limit) {
    return job.spec().notifications().overdueAfter() == null
        && !NotificationRule.NEVER_OVERDUE.equals(limit);
  }

  /// Returns since when a job has had no outcome, if that is a day ago and the execution has cost
  /// it a time. Otherwise, returns null. What the execution does makes no difference.
  private @Nullable Instant losingSince(OpenExecution open) {
    Job job = open.job();
    if (job.spec().policies().overlap() == Policies.Overlap.ALLOW) {
      return null;
    }
    Instant since = latest(open.start(progress.now()), job.healthRecord().lastSuccess());
    if (!deadlines.hasPassed(since.plus(JobHealth.LONGEST_WAIT))) {
      return null;
    }
    since = latest(since, open.lastFailure());
    return exceeded(open, since.plus(JobHealth.LONGEST_WAIT)) != null && costsATime(open, since)
        ? since
        : null;
  }

  /// Returns whether a stalled execution or its successor, which is no longer idle, will take a
  /// while to succeed.
  private boolean hasEnded(Stall known, OpenExecution open) {
    return idleRules.text().successorOrSelf(open.job(), known.due()).equals(open.entry().due())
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
        && (idle.reason() != JobHealth.Reason.BLOCKED || costsATime(open, idle.since()))) {
      return idle;
    }
    if (!followsDayRules(open.job(), limit)) {
      return null;
    }
    Duration day = JobHealth.LONGEST_WAIT;
    Instant at =
        latest(found.waitingSince().plus(day), open.inheritedOverdueAt(day, progress.now()));
    // A worker has been there within the hour, or the rule above would have applied.
    JobHealth.Reason reason =
        found.reason() == JobHealth.Reason.NO_WORKER ? JobHealth.Reason.OVERDUE : found.reason();
    return exceeded(open, at) == null ? null : new Idle(reason, at.minus(day), at.minus(day));
  }

  private boolean costsATime(OpenExecution open, Instant since) {
    SlotEntry entry = open.entry();
    return !entry.cause().origin().isRedeliveryOrBackfill()
        && !open.reader().hasOpenExecutionBefore(entry.job(), entry.due())
        && new LostTimes(open, since, progress.now(), deadlines).reach(1);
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
}
