package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.HealthRecord;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.log.IncidentCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/// Stores and reports what the leader's check has found, unless that is out of date.
final class OverdueTransitions {
  /// A backlog that is still there after this long may be reported again.
  private static final Duration REPORT_RETENTION = Duration.ofDays(90);

  private OverdueTransitions() {}

  static Reply stalls(IncidentCommand.ReportStalls report, ApplyContext context) {
    for (IncidentCommand.Finding finding : report.findings()) {
      Job job = context.writer().job(finding.job());
      if (job != null && isCurrent(job, report.checkedAt())) {
        store(job, finding, context);
      }
    }
    return new Reply.Done();
  }

  private static void store(Job job, IncidentCommand.Finding finding, ApplyContext context) {
    Stall stall = finding.stall();
    if (stall == null) {
      context.writer().update(job, job.withHealth(job.healthRecord().restarted()));
      return;
    }
    boolean hasEntry = context.entry(job, stall.due()) != null;
    if (!hasEntry && !awaitsPredecessors(job, stall.due(), context)) {
      return;
    }
    Instant noted = hasEntry ? stall.due() : DependentRun.ONCE;
    if (job.spec().schedule().recurring()) {
      context
          .writer()
          .update(job, job.withHealth(job.healthRecord().stalled(stall, finding.since())));
      IncidentTransitions.reconcile(job.id(), context);
      BlockedDependents.stalled(job, stall.due(), context);
    } else if (context.notes().note(job.number(), noted, ExecutionNote.OVERDUE) == null) {
      context.putNote(job.number(), noted, ExecutionNote.OVERDUE, true);
      new PendingNotifications(job, context).add(Notification.Kind.OVERDUE, stall.due(), null, 0);
    }
  }

  /// A recurring job has no run until its first predecessor has ended.
  static boolean awaitsPredecessors(Job job, Instant due, ApplyContext context) {
    if (!(job.spec().schedule() instanceof Schedule.After after)
        || !context.has(LogFeature.OVERDUE_DEPENDENTS)) {
      return false;
    }
    DependentRun run = context.dependencies().run(job.number(), DependentRun.of(job, due));
    return run != null
        ? run.state() == DependentRun.State.WAITING
        : after.recurring() && context.writer().outcome(job.number(), due) == null;
  }

  private static boolean isCurrent(Job job, Instant checkedAt) {
    HealthRecord record = job.healthRecord();
    return job.status() != JobStatus.PAUSED
        && job.status() != JobStatus.CANCELLED
        && (record.lastSuccess() == null || !record.lastSuccess().isAfter(checkedAt))
        && (record.resumedAt() == null || !record.resumedAt().isAfter(checkedAt));
  }

  static Reply backlog(IncidentCommand.ReportBacklog report, ApplyContext context) {
    HealthStore.Writer store = context.writer().health();
    Instant previous = store.reportedUntil(report.queue(), report.limit());
    if ((previous != null
            && report.until().isBefore(previous.plus(IncidentCommand.ReportBacklog.MIN_INTERVAL)))
        || report.groups().stream().anyMatch(group -> context.writer().job(group.job()) == null)) {
      return new Reply.Stale();
    }
    store.forgetReports(context.now().minus(REPORT_RETENTION));
    store.reportedUntil(report.queue(), report.limit(), report.until());
    for (IncidentCommand.OverdueGroup group : report.groups()) {
      PendingNotifications pending =
          new PendingNotifications(
              Objects.requireNonNull(context.writer().job(group.job())), context);
      if (group.count() == 1) {
        pending.add(Notification.Kind.OVERDUE, group.due(), null, 0);
      } else {
        pending.add(Notification.Kind.BACKLOG, group.due(), null, group.count());
      }
    }
    return new Reply.Done();
  }
}
