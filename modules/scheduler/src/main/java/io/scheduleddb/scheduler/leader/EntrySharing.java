package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.QueuedRetries;
import io.scheduleddb.scheduler.coordination.StandbyPolls;
import io.scheduleddb.scheduler.policy.DeferralRules;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Submits the dispatcher's commands so that they share log entries under light load: a queued
/// execution with the poll that leases it, and the record of a successful call with the next
/// command.
public record EntrySharing(Replicator replicator, JobStore.Reader reader, StandbyPolls polls) {
  /// Like [Replicator#submit].
  public CompletableFuture<Reply> submit(Command command) {
    if (command instanceof ExecutionCommand.RecordAttempt record && mayDefer(record)) {
      return replicator.submitDeferred(record);
    }
    return command.unwrapped() instanceof QueueCommand.Enqueue enqueue && !polls.isEmpty()
        ? submitWithPoll(command, enqueue)
        : replicator.submit(command);
  }

  /// The worker that has failed the previous attempt isn't chosen. Its poll wakes up like any
  /// other, so that the workers of other nodes get their chance.
  private CompletableFuture<Reply> submitWithPoll(Command command, QueueCommand.Enqueue enqueue) {
    Job job = reader.job(enqueue.entry().job());
    if (job == null) {
      return replicator.submit(command);
    }
    StoredLease.Holder failedBy = QueuedRetries.failedBy(enqueue, reader.leases());
    List<CompletableFuture<Reply>> reply = new ArrayList<>(1);
    replicator.together(() -> {
      reply.add(replicator.submit(command));
      polls.follow(job.spec(), failedBy == null ? null : failedBy.worker(), replicator::submit);
    });
    return reply.getFirst();
  }

  /// A failover would turn the unrecorded success of an at-most-once call into `unknown`.
  private boolean mayDefer(ExecutionCommand.RecordAttempt record) {
    boolean succeeded =
        record.verdict() instanceof ExecutionCommand.Verdict.Final(Outcome outcome, _)
            && outcome == Outcome.COMPLETED;
    Job job = succeeded ? reader.job(record.entry().job()) : null;
    return job != null
        && job.spec().policies().delivery() != Guarantee.AT_MOST_ONCE
        && !job.spec().placement().waits()
        && DeferralRules.blocksNothing(job, reader);
  }
}
