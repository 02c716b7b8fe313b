package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.Leases;
import io.scheduleddb.scheduler.statemachine.queue.QueueTicketTransitions;
import io.scheduleddb.scheduler.step.OpenDescendants;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepState;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Suspends and wakes executions.
///
/// A suspension ends the lease but not the attempt. The execution stays `LEASED`, so overlap
/// policies and pauses treat it as running, while it holds no queue capacity and no memory. Its
/// ticket has the deadline. It wakes directly into its queue, and so never meets a misfire policy.
final class Suspensions {
  private Suspensions() {}

  static void suspend(LeasedSteps steps, LeaseReport.Suspend wait, ApplyContext context) {
    StoredStep step =
        switch (wait) {
          case LeaseReport.Sleep sleep -> steps.step(sleep.name(), StoredStep.Kind.SLEEP);
          case LeaseReport.AwaitChildren group ->
              steps.step(group.name(), StoredStep.Kind.CHILDREN);
          case LeaseReport.Snooze _ -> null;
        };
    StepState state = steps.records().state();
    Instant until =
        step != null && step.until() != null
            ? step.until()
            : deadline(wait, step, state, context.now());
    state.resumedAt = context.now();
    SlotEntry entry = Objects.requireNonNull(context.entry(steps.job(), steps.lease().due()));
    QueueTicket ticket = Leases.ticket(steps.lease(), entry, context);
    state.queuedAt = ticket.since();
    state.awaitsLastStep = step != null;
    steps.save(step == null || step.isDone() ? step : step.awaited(until));

    StoredLease lease =
        wait instanceof LeaseReport.Snooze snooze
            ? steps.lease().saving(snooze.checkpoint())
            : steps.lease();

    context.writer().leases().put(lease.released(until).in(StoredLease.Phase.SUSPENDED));
    LeaseCheckpoints.attemptEnded(entry, context);
    Leases.free(lease, context);

    boolean keepsKey =
        step == null
            && ticket.placement().jobKey() != null
            && context.queues().settings(ticket.placement().name()).keyConcurrency() > 0
            && !mayAwaitChildren(steps, context);
    context
        .writer()
        .queues()
        .put(
            ticket
                .at(keepsKey ? Stage.RETRY : Stage.SUSPENDED)
                .with(new QueueTicket.Work(state.handler, until)));
    context.free(ticket.placement());
    if (!until.isAfter(context.now()) || (step != null && step.isDone())) {
      wake(steps.job(), entry, context);
    } else {
      context.events().expiresAt(until);
      wakeIfChildrenEnded(steps.records(), context);
    }
  }

  /// Returns whether a snooze may be a wait for jobs that need its key: for its descendants, or for
  /// the jobs that fill its namespace. The SDKs snooze while a quota refuses their children.
  private static boolean mayAwaitChildren(LeasedSteps steps, ApplyContext context) {
    StoredLease lease = steps.lease();
    StepState state = steps.records().state();
    OpenDescendants descendants = new OpenDescendants(lease.job(), lease.due(), state.generation);
    String refusedUnder =
        context.notes().note(lease.job(), lease.due(), ExecutionNote.CHILDREN_REFUSED);
    boolean hasOpenDescendants =
        state.openChildren > 0 || descendants.next(context.notes(), 0) != null;
    return (hasOpenDescendants && descendants.hasSharedKey(context.notes()))
        || Long.toString(lease.fence()).equals(refusedUnder);
  }

  private static Instant deadline(
      LeaseReport.Suspend wait, @Nullable StoredStep step, StepState state, Instant now) {
    Instant until =
        switch (wait) {
          case LeaseReport.Sleep sleep ->
              Objects.requireNonNullElse(sleep.until(), now.plus(sleep.delay()));
          case LeaseReport.AwaitChildren group ->
              group.timeout() != null
                  ? now.plus(group.timeout())
                  : Objects.requireNonNull(step)
                      .group()
                      .allDueAt(now)
                      .plus(StepLimits.DEFAULT_GROUP_TIMEOUT);
          case LeaseReport.Snooze snooze -> now.plus(snooze.delay());
        };
    Instant latest = Objects.requireNonNull(state.startedAt).plus(StepLimits.MAX_LIFETIME);
    if (until.isAfter(latest)) {
      throw new ProblemException(
          Problem.Kind.INVALID_REQUEST,
          "the wait would end at %s, but must end by %s, %d days after the execution started"
              .formatted(until, latest, StepLimits.MAX_LIFETIME.toDays()));
    }
    return until;
  }

  /// Wakes an execution that waits for a group without open children. Its state must be saved.
  static void wakeIfChildrenEnded(StepRecords records, ApplyContext context) {
    StoredStep step = records.awaited();
    if (step != null
        && step.kind() == StoredStep.Kind.CHILDREN
        && step.group().current().open() == 0
        && !StepOperations.isRedeliveringChildren(records, context)) {
      SlotEntry entry = context.writer().entry(records.job(), records.due());
      if (entry != null) {
        wake(Objects.requireNonNull(context.writer().job(entry.job())), entry, context);
      }
    }
  }

  /// Returns whether an execution waits for the end of a sleep or snooze.
  static boolean isSleeping(SlotEntry entry, ApplyContext context) {
    StepRecords records =
        entry.state() == LEASED && context.isSuspended(entry)
            ? context.steps(entry.job(), entry.due())
            : null;
    StoredStep step = records == null ? null : records.awaited();
    return records != null && (step == null || step.kind() == StoredStep.Kind.SLEEP);
  }

  /// Ends the wait of a suspended execution, unless it has already been woken, and queues it.
  static void wake(Job job, SlotEntry entry, ApplyContext context) {
    if (entry.state() != LEASED) {
      return;
    }
    // Only the repair of a damaged store can have removed the records.
    StepRecords records = context.steps(entry.job(), entry.due());
    if (records != null) {
      endWait(job, records, context);
    }
    QueueTicketTransitions.enqueueResumed(job, entry, context);
  }

  private static void endWait(Job job, StepRecords records, ApplyContext context) {
    StoredStep step = records.awaited();
    if (step != null && !step.isDone()) {
      records.putStep(context.notes(), step.ended(context.now()));
      if (step.group().current().open() > 0) {
        StepOperations.cancelChildren(job, records, step, context);
      }
    }
    records.state().awaitsLastStep = false;
    records.state().resumedAt = context.now();
    records.save(context.notes());
  }
}
