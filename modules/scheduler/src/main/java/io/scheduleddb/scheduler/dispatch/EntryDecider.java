package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.api.store.QueueStore.Standing;
import io.scheduleddb.scheduler.coordination.JobLocks;
import io.scheduleddb.scheduler.leader.CommandSender;
import io.scheduleddb.scheduler.leader.LeaderContext;
import io.scheduleddb.scheduler.policy.DispatchDecision;
import io.scheduleddb.scheduler.policy.DispatchRules;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.OneTimeOverlapRules;
import io.scheduleddb.scheduler.policy.ParentRules;
import io.scheduleddb.scheduler.policy.UnknownZones;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The first stage of a due entry: asks [DispatchRules] what to do with it, and carries out every
/// decision except a call.
final class EntryDecider {
  private final JobStore.Reader reader;
  private final DueTimes dueTimes;
  private final JobLocks jobLocks;
  private final CommandSender commandSender;
  private final DispatchRules rules;
  private final DispatchEntries entries;
  private final SpilledEntries spilled;
  private final StorageGate storage;
  private final FailureReporter failures;

  /// The entries for which a command, rather than a call, is in flight. They aren't evaluated again
  /// until the command is applied. Before that happens, pausing and resuming the job can remove
  /// such an entry and store an equal one. The command then applies to the new entry.
  private final Set<SlotEntry> deciding = new HashSet<>();

  /// An entry whose call starts as soon as the limits allow it.
  ///
  /// @param waited how long it waited in its queue
  /// @param queue the settings of its queue, or null
  record Cleared(SlotEntry entry, Job job, Grant grant, Duration waited, @Nullable Queue queue) {}

  EntryDecider(
      LeaderContext context,
      DispatchRules rules,
      DispatchEntries entries,
      SpilledEntries spilled,
      StorageGate storage,
      FailureReporter failures) {
    this.reader = context.reader();
    this.dueTimes = context.dueTimes();
    this.jobLocks = context.jobLocks();
    this.commandSender = context.commandSender();
    this.rules = rules;
    this.entries = entries;
    this.spilled = spilled;
    this.storage = storage;
    this.failures = failures;
  }

  void clear() {
    deciding.clear();
  }

  /// Called when the log has applied a command that was sent instead of an entry's call.
  void decided(SlotEntry entry) {
    if (deciding.remove(entry) && entries.isHeld(entry)) {
      entries.unlock();
    }
  }

  /// Evaluates a due entry. Returns null if it makes no call now, in which case it is waiting or a
  /// command has been sent for it.
  @Nullable Cleared decide(SlotEntry entry, Job job, Grant grant, Instant now) {
    if (now.isBefore(entry.at())) {
      // The clock was set back while the entry waited in the catch-up queue.
      entries.catchUp().ended(entry);
      entries.schedule(entry);
      return null;
    }
    if (deciding.contains(entry)) {
      entries.lock(entry);
      return null;
    }
    long index = dueTimes.index();

    QueuePlacement placement = job.spec().placement();
    Standing standing =
        placement.waits() ? reader.queues().standing(placement, job.number(), entry.due()) : null;
    QueueTicket ticket = standing == null ? null : standing.ticket();
    DispatchDecision decision = rules.evaluate(entry, job, grant, ticket, now);
    boolean isLate = decision instanceof DispatchDecision.CatchUp;
    if (!isLate && !(decision instanceof DispatchDecision.Deliver)) {
      applyDecision(decision, entry, job, grant, index);
    } else if (job.spec().target() instanceof Target.Worker
        || ParentRules.isBlocked(job, entry, reader.notes())) {
      enqueue(entry, job, grant, index);
    } else if (standing != null && !QueueGate.isNextInQueue(standing, job, now)) {
      enqueue(entry, job, grant, index);
    } else if (job.spec().target() instanceof Target.None) {
      complete(entry, job, grant, index);
    } else if (isLate && !entries.catchUp().isAdmitted(entry)) {
      applyDecision(decision, entry, job, grant, index);
    } else {
      Duration waited = ticket == null ? Duration.ZERO : ticket.waited(entry.at());
      return new Cleared(entry, job, grant, waited, standing == null ? null : standing.queue());
    }
    return null;
  }

  private void enqueue(SlotEntry entry, Job job, Grant grant, long index) {
    // A stream of requests keeps a job locked, so an execution to which no policy applies doesn't
    // wait.
    boolean isIndependent =
        job.spec().target() instanceof Target.Worker
            && !job.spec().schedule().recurring()
            && !OneTimeOverlapRules.isExclusive(job)
            && entry.cause().equals(SlotEntry.Cause.SCHEDULE);
    if (!isIndependent && jobLocks.isHeld(job.id())) {
      // Wait for the pending command, which may be a trigger. The overlap policy must take the
      // trigger into account now, because the policy isn't checked again later.
      entries.lock(entry);
      return;
    }
    Instant next = rules.next(job, entry);
    send(entry, job, index, new QueueCommand.Enqueue(entry, grant.fence(), next), next);
  }

  /// Completes the execution of a job without a URL, which makes no call.
  private void complete(SlotEntry entry, Job job, Grant grant, long index) {
    Instant next = rules.next(job, entry);
    Command end =
        new ExecutionCommand.SkipExecutions(
            entry, grant.fence(), List.of(), Outcome.COMPLETED, null, next);
    send(entry, job, index, end, next);
  }

  /// Carries out a decision other than a call.
  ///
  /// @param index the log index from before `decision` was computed; see
  ///   [DueTimes#withCalendarCheck]
  private void applyDecision(
      DispatchDecision decision, SlotEntry entry, Job job, Grant grant, long index) {
    long fence = grant.fence();
    switch (decision) {
      case DispatchDecision.Skip(var others, var outcome, var reason, var next) -> {
        Command skip =
            new ExecutionCommand.SkipExecutions(entry, fence, others, outcome, reason, next);
        send(entry, job, index, skip, next);
        if (StoredReason.of(reason) == StoredReason.OVERLOAD) {
          failures.overloaded(1 + others.size());
        }
      }
      case DispatchDecision.Defer(var reason, var next) -> {
        Command defer = new ExecutionCommand.DeferExecution(entry, fence, reason, next);
        send(entry, job, index, defer, next);
      }
      case DispatchDecision.Replace(var reason) -> {
        entries.block(entry);
        endEarlier(entry, job, fence, reason);
      }
      case DispatchDecision.CatchUp(boolean isPaced) -> {
        String host = HostLimiter.host(job.spec().target());
        if (spilled.keeps(entry, host, job.id().namespace())) {
          entries.catchUp(entry, host, job.id().namespace(), isPaced);
        }
      }
      case DispatchDecision.Later(Instant at) -> {
        // Free this entry's catch-up permit, because the execution that it waits for may need one.
        entries.catchUp().ended(entry);
        entries.delay(entry, at);
      }
      case DispatchDecision.Wait _ -> entries.block(entry);
      case DispatchDecision.Hold _ -> enqueue(entry, job, grant, index);
      case DispatchDecision.Deliver _ ->
          Invariant.check(false, "unexpected decision to deliver", entry);
    }
  }

  /// Sends a command for an entry instead of making its call. The job continues at `next`.
  private void send(SlotEntry entry, Job job, long index, Command command, @Nullable Instant next) {
    entries.settle(entry);
    deciding.add(entry);
    storage.charge(job);
    commandSender.send(dueTimes.withCalendarCheck(index, job.spec(), command));
    if (UnknownZones.stays(entry.due(), next)) {
      commandSender.send(UnknownZones.pause(job));
    }
  }

  /// Ends the job's earlier executions. If an execution has a call in flight, the call is aborted,
  /// and recording its result ends the execution, so the attempt appears in the history. The other
  /// executions are ended by a command.
  private void endEarlier(SlotEntry entry, Job job, long fence, String reason) {
    OpenExecutions open = OpenExecutions.of(reader, entry.job());
    for (Instant inFlight : jobLocks.calls().dues(job.id())) {
      rules
          .replacedBy(entry, job, open.at(inFlight))
          .forEach(each -> jobLocks.calls().abort(each, reason));
    }
    if (!rules.replacedBy(entry, job, open).allMatch(jobLocks.calls()::isStarted)) {
      commandSender.send(
          new ExecutionCommand.ReplaceExecutions(job.id(), entry, fence, List.of(), reason));
    }
  }
}
