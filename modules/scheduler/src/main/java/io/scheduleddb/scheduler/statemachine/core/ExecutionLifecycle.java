package io.scheduleddb.scheduler.statemachine.core;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.statemachine.core.ExecutionEvents.Ended;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The only writer of slot entries and outcomes. It checks every change of an [ExecutionState],
/// keeps the dispatcher and the queues informed, and raises an [Ended] event for every outcome.
public record ExecutionLifecycle(ApplyContext context) {
  /// The dispatcher isn't notified of an entry whose slot starts more than this far in the future.
  /// That is safe because the dispatcher opens a slot only two seconds before the slot starts, and
  /// a leader is never minutes behind in applying the log.
  private static final Duration NEAR = Duration.ofMinutes(10);

  /// Opens a scheduled execution.
  public void schedule(Job job, Instant due) {
    open(job, due, Cause.SCHEDULE, new Timed(job.spec().startOf(due)));
  }

  /// Opens the scheduled execution that a pause withdrew. If a worker had released it, the rest of
  /// the release's delay still applies.
  public void resume(Job job, Instant due) {
    StoredLease lease = context.writer().leases().lease(job.number(), due);
    if (lease != null && lease.phase() == StoredLease.Phase.RELEASED) {
      open(job, due, Cause.SCHEDULE, new Timed(lease.timing().expiresAt()));
    } else {
      schedule(job, due);
    }
  }

  /// Opens an execution that has no entry. Attempt numbers continue after `cause.before()`.
  public void open(Job job, Instant due, Cause cause, ExecutionState state) {
    SlotEntry entry = store(job, due, cause.before() + 1, cause, state);
    QueueTickets.opened(job, entry, context);
  }

  /// Removes the outcome of a finished execution, and returns the number of its last attempt.
  /// Transitions use [RedeliveredSteps#reopen], which also updates its steps and its parent.
  ///
  /// @param resume whether its next attempt gets its last checkpoint
  public int reopen(long job, Instant due, boolean resume) {

    int attempts = context.writer().redeliveries().reopen(job, due);
    String checkpoint = resume ? context.notes().note(job, due, ExecutionNote.CHECKPOINT) : null;
    if (checkpoint != null) {
      context.writer().leases().put(StoredLease.carrying(job, due, attempts, checkpoint));
    }
    ExecutionNote.ofOneDelivery().forEach(note -> context.putNote(job, due, note, null));
    return attempts;
  }

  /// Gives an open execution another cause and state. It keeps its place in its queue.
  public void change(Job job, SlotEntry entry, Cause cause, ExecutionState next) {
    Invariant.check(
        next.equals(entry.state()) || entry.state().leadsTo(next), "invalid transition", entry);
    remove(entry);
    store(job, entry.due(), entry.attempt(), cause, next);
  }

  /// Removes an execution that hasn't started, because another one takes its place.
  public void withdraw(SlotEntry entry) {
    remove(entry);
    context.writer().leases().remove(entry.job(), entry.due());
  }

  /// Moves an open execution to another state.
  public void move(Job job, SlotEntry entry, ExecutionState next) {
    remove(entry);
    restore(job, entry, entry.attempt(), next);
  }

  /// Moves an open execution to just after now. With a new start time, a late command about an
  /// earlier entry of the execution doesn't match the new one.
  public void start(Job job, SlotEntry entry) {
    move(job, entry, new Timed(context.now().plusMillis(1)));
  }

  /// Moves a queued execution to `LEASED`. Neither the dispatcher nor the queue has to react.
  public void handOver(Job job, SlotEntry queued) {
    context.writer().remove(queued);
    restore(job, queued, queued.attempt(), LEASED);
  }

  /// Moves a suspended execution to `QUEUED`. The dispatcher doesn't have to react.
  public void requeue(Job job, SlotEntry suspended) {
    context.writer().remove(suspended);
    restore(job, suspended, suspended.attempt(), QUEUED);
  }

  /// Stores the successor of an entry that the current command has removed.
  public void restore(Job job, SlotEntry removed, int attempt, ExecutionState next) {
    Invariant.check(removed.state().leadsTo(next), "invalid transition", removed);
    store(job, removed.due(), attempt, removed.cause(), next);
  }

  /// Stores an entry. A start time in the past becomes now, so that no entry is added to a slot
  /// that has ended.
  private SlotEntry store(Job job, Instant due, int attempt, Cause cause, ExecutionState state) {
    Instant at = state.encoded().isBefore(context.now()) ? context.now() : state.encoded();
    SlotEntry entry = context.slots().entry(at, job.number(), due, attempt, cause);
    context.writer().put(entry);
    if (state instanceof Timed) {
      QueueTickets.expect(job, entry, false, context);
      if (context.slots().start(entry.slot()).isBefore(context.now().plus(NEAR))) {
        context.effects().add(Inbox.Message.Added.of(entry, job));
      }
    }
    return entry;
  }

  /// Removes an entry; returns false if it doesn't exist. Unless the caller restores or ends the
  /// execution, it is withdrawn without an outcome.
  public boolean remove(SlotEntry entry) {
    boolean removed = context.writer().remove(entry);
    if (removed) {
      context.effects().add(new Inbox.Message.Removed(entry));
      context.events().removed.add(entry);
    }
    return removed;
  }

  /// Ends an open execution as part of an operation on its job, which updates the job itself.
  public void drop(SlotEntry entry, Outcome outcome, @Nullable String reason) {
    remove(entry);
    end(entry, outcome, reason, false);
  }

  /// Records the outcome of an execution whose entry has been removed, unless it already has one.
  public void end(SlotEntry removed, Outcome outcome, @Nullable String reason, boolean concluded) {
    StoredLease lease =
        outcome == Outcome.COMPLETED
            ? null
            : context.writer().leases().lease(removed.job(), removed.due());
    if (lease != null && lease.progress().checkpoint() != null) {
      context.putNote(removed, ExecutionNote.CHECKPOINT, lease.progress().checkpoint());
    }
    context.writer().leases().remove(removed.job(), removed.due());
    Cause cause = removed.cause();
    String why = reason == null ? cause.reason() : reason;
    boolean recorded = context.writer().record(removed, outcome, context.now(), why);
    raise(new Ended(removed.job(), removed.due(), cause, outcome, reason, concluded), recorded);
  }

  /// Records the outcome of a scheduled execution that never got an entry. An existing outcome is
  /// kept. If the execution does have an entry, that entry will record the outcome. This happens
  /// when an execution was cancelled before it was due and is now being redelivered.
  public void pass(long job, Instant due, Outcome outcome, @Nullable String reason) {
    if (!context.has(LogFeature.REOPENED_EXECUTIONS) || context.writer().entry(job, due) == null) {
      boolean recorded = context.writer().record(job, due, outcome, context.now(), reason);
      raise(new Ended(job, due, Cause.SCHEDULE, outcome, reason, false), recorded);
    }
  }

  private void raise(Ended event, boolean recorded) {
    if (recorded) {
      context.counts().outcomeRecorded(event.job(), event.outcome());
    }
    if (recorded || event.concluded()) {
      context.events().ended.add(event);
    }
  }
}
