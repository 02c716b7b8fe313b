package io.scheduleddb.scheduler.health;

import static io.scheduleddb.scheduler.health.OpenExecution.latest;

import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.HealthRecord;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.log.IncidentCommand;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.health.IdleRules.Idle;
import io.scheduleddb.scheduler.notification.NotificationRules;
import io.scheduleddb.scheduler.notification.OpenState;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.policy.ProgressRules;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decides whether an open execution makes its recurring job unhealthy, and whether the job's rule
/// calls for a notification.
record StallRules(ProgressRules progress, IdleRules idleRules, Deadlines deadlines) {
  /// Without a next time, each day counts as a lost one. If the job can't advance past that time,
  /// each hour does.
  private static final Duration LOST_PERIOD = Duration.ofDays(1);

  /// Returns the finding for an execution, or null if the job's health shows it already.
  IncidentCommand.@Nullable Finding check(OpenExecution open) {
    Job job = open.job();
    NotificationRules rules = NotificationRules.of(job, open.reader());
    Duration limit = rules.overdueAfter();
    Idle found = idleRules.of(open);
    Idle idle = found == null ? null : stalled(open, found);
    Instant overdueAt = limit != null && limit.isPositive() ? exceeded(open, limit) : null;
    Stall known = job.healthRecord().stall();
    if (idle == null && overdueAt == null) {
      return found == null && known != null && hasEnded(known, open)
          ? new IncidentCommand.Finding(job.number(), null, progress.now())
          : null;
    }
    boolean notifies =
        limit == null && idle != null
            ? job.streak().failures() + lostTimes(open, idle, rules.after()) + 1 >= rules.after()
            : overdueAt != null;
    if (known != null && (known.notifies() || !notifies) && !hasNewReason(open, idle, known)) {
      return null;
    }
    Stall stall =
        new Stall(
            idle == null ? JobHealth.Reason.OVERDUE : idle.reason(),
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

  /// Several stalled executions must not take turns in changing the reason.
  private static boolean hasNewReason(OpenExecution open, @Nullable Idle idle, Stall known) {
    return idle != null
        && idle.reason() != known.reason()
        && (known.due().equals(open.entry().due())
            || open.reader().openExecutions().entry(open.entry().job(), known.due()) == null);
  }

  /// Returns the state of an execution that has been idle for too long, or null.
  private @Nullable Idle stalled(OpenExecution open, Idle found) {
    HealthRecord record = open.job().healthRecord();
    SlotEntry entry = open.entry();
    Idle idle =
        new Idle(
            found.reason(),
            latest(found.since(), record.lastSuccess(), record.resumedAt()),
            found.culprit());
    if (!deadlines.hasPassed(idle.since().plus(JobHealth.PATIENCE)) || isOvertaken(open, found)) {
      return null;
    }
    boolean isHarmless =
        idle.reason() == JobHealth.Reason.BLOCKED
            && (entry.cause().origin().isRedeliveryOrBackfill()
                || open.reader().hasOpenExecutionBefore(entry.job(), entry.due())
                || lostTimes(open, idle, 1) == 0);
    return isHarmless ? null : idle;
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

  /// Returns when an execution exceeded `limit`, or null if it hasn't. A recovery covers the
  /// executions that were overdue by then, so that a backlog isn't reported while it drains.
  private @Nullable Instant exceeded(OpenExecution open, Duration limit) {
    Instant at = open.overdueAt(limit, progress.now());
    Instant recoveredAt = open.job().healthRecord().recoveredAt();
    return deadlines.hasPassed(at)
            && !open.isBehindAnother()
            && (recoveredAt == null || at.isAfter(recoveredAt))
        ? at
        : null;
  }

  /// Counts the executions that were dropped or are waiting behind one, up to about `enough`.
  private long lostTimes(OpenExecution open, Idle idle, int enough) {
    Job job = open.job();
    Instant now = progress.now();
    long lost =
        job.healthRecord().lostTimes()
            + OpenExecutions.of(open.reader(), job.number())
                .regular()
                .after(open.entry().due())
                .before(now)
                .stream()
                .limit(enough)
                .count();
    if (lost >= enough
        || (job.nextDue() != null
            && job.spec().startOf(job.nextDue()).plus(MisfireRules.GRACE).isAfter(now)
            && !job.nextDue().equals(open.entry().due()))
        || job.spec().schedule() instanceof Schedule.After) {
      return lost;
    }
    Duration period =
        job.spec().schedule() instanceof Schedule.FixedDelay(Duration delay)
            ? delay
            : job.nextDue() == null ? LOST_PERIOD : JobHealth.PATIENCE;
    long periods = Duration.between(idle.since(), now).dividedBy(period);
    if (lost + periods < enough) {
      deadlines.add(idle.since().plus(period.multipliedBy(periods + 1)));
    }
    return lost + periods;
  }

  private String detail(OpenExecution open, OpenExecution culprit) {
    String activity = OpenState.of(culprit.job(), culprit.entry(), progress).activity();
    return OpenState.detail(
        open.entry().due(),
        culprit.entry().equals(open.entry())
            ? activity
            : "is waiting for its child \""
                + culprit.job().id().name()
                + "\", which "
                + (isCoveredWith(open.job().spec(), culprit.job().spec())
                    ? activity
                    : "is stalled"));
  }

  /// Returns whether every API key that covers `parent` also covers `child`. All of them can read
  /// the parent's health, which must not reveal the errors of a job that they can't read.
  private static boolean isCoveredWith(JobSpec parent, JobSpec child) {
    return (!parent.placement().isNamed()
            || parent.placement().name().equals(child.placement().name()))
        && child.labels().entrySet().containsAll(parent.labels().entrySet());
  }
}
