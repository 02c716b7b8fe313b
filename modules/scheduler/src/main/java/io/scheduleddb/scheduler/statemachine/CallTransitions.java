package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.lease.StoredLease.Phase;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.GrantTransitions;
import io.scheduleddb.scheduler.statemachine.core.Leases;
import java.time.Instant;

/// Records the results of calls.
final class CallTransitions {
  private CallTransitions() {}

  /// Records an attempt made under the current grant. A late report from an earlier holder is
  /// stale, because the current holder repeats the attempt.
  static Reply attempt(ExecutionCommand.RecordAttempt command, ApplyContext context) {
    SlotEntry entry = command.entry();
    if (!isCurrent(command.attempt(), entry, context) || !context.executions().remove(entry)) {
      return answered(command, context);
    }
    Job job = context.writer().job(entry.job());
    if (job == null) {
      return new Reply.Stale();
    }
    AttemptTransitions.conclude(job, command, context);
    return new Reply.Done();
  }

  /// Returns whether an attempt started under the slot's current grant. Since format 18, an
  /// attempt's fence is the log index at its start. An attempt that started under an earlier grant
  /// therefore has a lower fence than the current grant.
  private static boolean isCurrent(Attempt attempt, SlotEntry entry, ApplyContext context) {
    if (!context.has(LogFeature.FENCE_PER_CALL)) {
      return GrantTransitions.isUnder(attempt.fence(), entry, context);
    }
    Grant grant = context.writer().grant(entry.slot());
    return grant != null && grant.fence() <= attempt.fence();
  }

  /// Applies the record of a call whose entry is gone. It counts only if a heartbeat has opened the
  /// lease early. A response other than 202 then ends the attempt as usual. Without a response, the
  /// lease continues, because the heartbeat shows that the work has begun.
  static Reply answered(ExecutionCommand.RecordAttempt record, ApplyContext context) {
    Attempt call = record.attempt();
    StoredLease lease =
        Leases.open(
            new LeaseId(record.entry().job(), record.entry().due(), call.number(), 0), context);
    if (lease == null || !lease.holder().awaitsResponse() || call.result().httpStatus() == 0) {
      return new Reply.Stale();
    }
    if (record.verdict() instanceof Verdict.Leased(LeaseTerms terms)) {
      StoredLease.Timing timing = withTerms(lease.timing(), terms);
      context.events().expiresAt(timing.expiresAt());
      StoredLease.Holder holder =
          StoredLease.Holder.receiver(call.node(), lease.holder().queue(), false);
      context
          .writer()
          .leases()
          .put(
              new StoredLease(
                  lease.job(),
                  lease.due(),
                  lease.attempt(),
                  call.fence(),
                  holder,
                  timing,
                  lease.progress(),
                  lease.phase(),
                  lease.cancelReason()));
    } else {
      LeaseTransitions.end(lease, Phase.FAILED, call, record.verdict(), record.pauseJob(), context);
    }
    return new Reply.Done();
  }

  /// Applies the terms of a call to the lease that a heartbeat has opened early. That lease may
  /// have longer timeouts; see [EarlyLeaseTerms].
  private static StoredLease.Timing withTerms(StoredLease.Timing early, LeaseTerms terms) {
    if (early.terms().equals(terms)) {
      return early;
    }
    StoredLease.Timing timing =
        StoredLease.Timing.starting(early.leasedAt(), terms, early.lateness(), early.waited());
    Instant heartbeatAt = early.heartbeatAt();
    return heartbeatAt == null ? timing : timing.beating(heartbeatAt);
  }
}
