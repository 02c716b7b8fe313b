package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionTransitions;
import io.scheduleddb.scheduler.statemachine.core.Leases;
import io.scheduleddb.scheduler.statemachine.core.QueueTickets;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/// Ends leases without using an attempt.
final class LeaseReleases {
  private LeaseReleases() {}

  /// Returns an execution to its queue with the same attempt number. Its ticket keeps its position
  /// and its key, and tells the dispatcher that the misfire and overlap policies have been applied.
  static ReportResult release(StoredLease lease, Duration delay, ApplyContext context) {
    Job job = Objects.requireNonNull(context.writer().job(lease.job()));
    SlotEntry entry = Objects.requireNonNull(context.entry(job, lease.due()));
    Leases.free(lease, context);
    Instant until = context.now().plus(delay).plusMillis(1);
    context.writer().leases().put(lease.released(until));
    LeaseCheckpoints.attemptEnded(entry, context);
    context.putNote(entry, ExecutionNote.AT_MOST_ONCE, null);
    if (lease.phase().stop() != null) {
      context.executions().remove(entry);
      ExecutionTransitions.end(job, entry, Outcome.CANCELLED, Leases.stopReason(lease), context);
      return new ReportResult.Accepted(true, Outcome.CANCELLED, null);
    }
    QueueTicket ticket = Leases.ticket(lease, entry, context).at(Stage.RETRY);
    context.putTicket(ticket);
    if (entry.isFirst() && job.status() == JobStatus.IN_PROGRESS) {
      context.writer().update(job, job.moved(JobStatus.PENDING, job.nextDue(), context.now()));
    }
    Job current = Objects.requireNonNull(context.writer().job(lease.job()));
    context.executions().move(current, entry, new Timed(until));
    if (delay.isPositive()) {
      QueueTickets.releaseKey(ticket, context);
    }
    SlotEntry released = Objects.requireNonNull(context.entry(current, lease.due()));
    if (HeldExecutions.endIfSuperseded(current, released, lease, context)) {
      return new ReportResult.Accepted(true, Outcome.CANCELLED, null);
    }
    PausedExecutions.released(current, released, context);
    return new ReportResult.Accepted(true, null, null);
  }
}
