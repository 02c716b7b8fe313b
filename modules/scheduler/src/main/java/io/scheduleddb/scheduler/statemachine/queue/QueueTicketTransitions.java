package io.scheduleddb.scheduler.statemachine.queue;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.policy.Cancellation;
import io.scheduleddb.scheduler.policy.PauseRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionTransitions;
import io.scheduleddb.scheduler.statemachine.core.GrantTransitions;
import io.scheduleddb.scheduler.statemachine.core.Leases;
import io.scheduleddb.scheduler.statemachine.core.QueueTickets;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Adds executions to queues and removes them.
///
/// An execution that waits for its queue or key is queued and has a [QueueTicket]. When it is
/// admitted, it gets a start time.
///
/// # Removing tickets
///
/// A transition that removes or parks an entry doesn't have to remove its ticket. After each
/// command, [#removeEndedTickets] removes such tickets and promotes the executions that are
/// waiting.
public final class QueueTicketTransitions {
  private QueueTicketTransitions() {}

  public static Reply enqueue(QueueCommand.Enqueue enqueue, ApplyContext context) {
    SlotEntry entry = enqueue.entry();
    Job job = context.writer().job(entry.job());
    if (job == null
        || !GrantTransitions.isUnder(enqueue.fence(), entry, context)
        || !context.executions().remove(entry)) {
      return new Reply.Stale();
    }
    Cancellation cancellation = Cancellation.of(job, entry, context.notes());
    if (cancellation != null && job.spec().target() instanceof Target.Worker) {
      // The dispatcher never sees a worker's execution again, so it couldn't cancel it later.
      Job moved = ExecutionTransitions.advance(job, entry.due(), 0, enqueue.nextDue(), context);
      ExecutionTransitions.end(moved, entry, Outcome.CANCELLED, cancellation.reason(), context);
      return new Reply.Done();
    }
    if (job.spec().target() instanceof Target.Worker && context.now().isBefore(entry.at())) {
      // The clock was set back after the dispatcher's decision. A worker could lease the queued
      // execution before it is due, so the dispatcher decides again.
      Timed later = new Timed(entry.at().plusMillis(1));
      context.executions().restore(job, entry, entry.attempt(), later);
      return new Reply.Done();
    }
    QueueTicket before = context.ticket(entry);
    boolean tried = GrantTransitions.mayHaveStarted(entry, context) && wasFreeToStart(job, before);
    QueueTicket ticket =
        place(
            ticketFor(job, entry, before, tried).with(WaitingWork.work(job, entry, context)),
            context);
    context.executions().restore(job, entry, entry.attempt(), QUEUED);
    ReportedRateLimits.reclaimTurn(ticket, entry, context);
    if (before != null && !before.isIn(ticket.placement())) {
      context.free(before.placement());
    }
    context.free(ticket.placement());
    removeEndedTickets(context);
    SlotEntry after = context.writer().entry(entry.job(), entry.due());
    if (after != null && after.state() == QUEUED) {
      // Read the job again, because removing tickets may have ended another of its executions as
      // too old.
      Job current = Objects.requireNonNull(context.writer().job(entry.job()));
      ExecutionTransitions.advance(current, entry.due(), 0, enqueue.nextDue(), context);
    }
    return new Reply.Done();
  }

  /// Opens the execution of a new worker job in its queue, as if it had been scheduled and then
  /// passed to [#enqueue]. It must be due, and have no limit on its concurrency key.
  public static void enqueueNew(Job job, Instant due, ApplyContext context) {
    SlotEntry planned =
        context.slots().entry(context.now(), job.number(), due, 1, SlotEntry.Cause.SCHEDULE);
    QueueTicket ticket =
        ticketFor(job, planned, null, false).with(WaitingWork.newWork(job, planned, context));
    // A query after the next line would make the store write the execution's row twice.
    context.beforeReady(ticket);
    context.executions().open(job, due, planned.cause(), QUEUED);
    QueueTicket placed = place(ticket, context);
    if (placed.isPromoted()) {
      context.offer(placed.placement().name());
    } else {
      context.free(placed.placement());
    }
  }

  /// Queues a suspended execution whose wait is over. It keeps its age.
  public static void enqueueResumed(Job job, SlotEntry suspended, ApplyContext context) {
    SlotEntry planned =
        context
            .slots()
            .entry(
                context.now(),
                job.number(),
                suspended.due(),
                suspended.attempt(),
                suspended.cause());
    QueueTicket before = Objects.requireNonNull(context.ticket(suspended));
    QueueTicket ticket =
        ticketFor(job, planned, before, false).with(WaitingWork.work(job, planned, context));
    context.executions().requeue(job, suspended);
    context.free(place(ticket, context).placement());
    context.free(before.placement());
  }

  /// Assigns a queued child that waits for its key to the ancestor that now holds that key.
  public static void findLender(SlotEntry child, ApplyContext context) {
    QueueTicket ticket = context.ticket(child);
    if (ticket != null && ticket.stage() == Stage.KEY && !place(ticket, context).equals(ticket)) {
      context.free(ticket.placement());
    }
  }

  private static QueueTicket place(QueueTicket ticket, ApplyContext context) {
    QueueTicket placed = new KeyPromoter(ticket.placement().name(), context).place(ticket);
    context.putTicket(placed);
    return placed;
  }

  /// Returns whether an attempt was free to start: it had been admitted, or its queue had no limits
  /// yet.
  private static boolean wasFreeToStart(Job job, @Nullable QueueTicket before) {
    return before == null ? job.spec().placement().key() == null : before.stage() == Stage.ADMITTED;
  }

  /// Returns the ticket for an attempt. The position in the queue depends on when the execution was
  /// first due, so a retry doesn't go to the back.
  private static QueueTicket ticketFor(
      Job job, SlotEntry entry, @Nullable QueueTicket before, boolean tried) {
    QueuePlacement placement = job.spec().placement();
    Stage stage = before != null && before.isIn(placement) ? before.stage() : Stage.AHEAD;
    boolean hasKey = placement.key() == null || stage.hasKey();
    Instant asked = before != null && stage == Stage.ADMITTED ? before.asked() : entry.at();
    return new QueueTicket(
        entry.job(),
        entry.due(),
        placement,
        before == null ? entry.at() : before.since(),
        asked,
        hasKey ? Stage.QUEUE : stage == Stage.LENT ? Stage.LENT : Stage.KEY,
        tried || (before != null && before.tried()));
  }

  /// Requeues the waiting executions of a job whose queue or key has changed. An attempt in flight
  /// finishes in its old queue.
  public static void move(Job before, Job after, ApplyContext context) {
    if (!before.spec().placement().equals(after.spec().placement())) {
      context.entries(after).stream()
          .filter(open -> open.state() != LEASED && open.state() != HELD)
          .forEach(open -> move(open, after, context));
    }
    if (QueueTickets.holdsKey(before.spec(), context)
        && !QueueTickets.holdsKey(after.spec(), context)) {
      context.entries(after).stream()
          .flatMap(open -> Stream.ofNullable(context.ticket(open)))
          .toList()
          .forEach(ticket -> QueueTickets.releaseHeldKey(after, ticket, context));
    }
    WaitingWork.retarget(before, after, context);
  }

  private static void move(SlotEntry open, Job after, ApplyContext context) {
    QueueTicket ticket = context.ticket(open);
    if (ticket != null && ticket.isIn(after.spec().placement())) {
      QueueTicket changed = ticket.in(after.spec().placement().withKey(ticket.placement().key()));
      if (open.state() == QUEUED
          && (ticket.level() != 0
              || ticket.turn() != 0
              || ticket.stage() == Stage.TURN
              || context.queues().settings(changed.placement().name()).reorders())) {
        context.free(place(changed, context).placement());
      } else {
        context.putTicket(changed);
      }
      return;
    }
    if (ticket != null && ticket.stage() != Stage.ADMITTED) {
      context.writer().queues().remove(ticket);
      context.free(ticket.placement());
    }
    boolean tried =
        context.has(LogFeature.PAUSE_KEEPS_PROGRESS) && ticket != null && ticket.tried();
    if (open.state() == QUEUED) {
      Instant at = context.now().plusMillis(1);
      SlotEntry moved =
          context.slots().entry(at, open.job(), open.due(), open.attempt(), open.cause());
      QueueTickets.expect(after, moved, tried, context);
      context.executions().start(after, open);
    } else {
      // The execution wasn't queued before, so its call may already be in flight.
      boolean begun =
          context.has(LogFeature.PAUSE_KEEPS_PROGRESS)
              && GrantTransitions.mayHaveBegun(open, context);
      QueueTickets.expect(
          after, open, tried || (begun && after.spec().placement().key() != null), context);
    }
  }

  /// Frees the capacity of an entry whose job is being deleted.
  public static void leave(SlotEntry entry, ApplyContext context) {
    StoredLease lease = context.writer().leases().lease(entry.job(), entry.due());
    if (lease != null) {
      Leases.free(lease, context);
    }
    QueueTicket ticket = context.ticket(entry);
    if (ticket != null) {
      context.free(ticket.placement());
    }
  }

  public static Reply proceed(QueueCommand.Proceed proceed, ApplyContext context) {
    QueueReordering.proceed(proceed.queue(), context);
    KeyRates.proceed(proceed.queue(), context);
    new QueuePromoter(context).proceed(proceed.queue(), QueuePromoter.MAX_ADMITTED, Instant.EPOCH);
    context.offer(proceed.queue());
    return new Reply.Done();
  }

  /// Removes the tickets of the entries that the last command removed or parked, and promotes
  /// waiting executions.
  public static void removeEndedTickets(ApplyContext context) {
    var gone = context.events().removed;
    for (SlotEntry entry = gone.poll(); entry != null; entry = gone.poll()) {
      QueueTicket ticket = context.ticket(entry);
      SlotEntry left = ticket == null ? null : context.writer().entry(entry.job(), entry.due());
      if (ticket != null && (left == null || left.state() == PARKED || left.state() == HELD)) {
        if (left != null && left.state() == HELD && keepsKeyWhileHeld(left, ticket, context)) {
          context.putTicket(ticket.with(null).at(Stage.RETRY));
        } else {
          context.writer().queues().remove(ticket);
        }
        context.free(ticket.placement());
      }
    }
    new QueuePromoter(context).run();
  }

  /// An execution that holds its key and that a worker has released between two steps isn't
  /// overtaken. Neither is the held retry of a one-time job, on which the key's later jobs may
  /// depend.
  private static boolean keepsKeyWhileHeld(
      SlotEntry held, QueueTicket ticket, ApplyContext context) {
    Job job = Objects.requireNonNull(context.writer().job(held.job()));
    return !job.spec().schedule().recurring() && PauseRules.holdsRetry(job, held, context.notes())
        ? QueueTickets.hasLimitedKey(ticket, context) && !QueueTickets.releasesKey(ticket, context)
        : QueueTickets.holdsKey(job, ticket, context)
            && StepRecords.stateOf(context.notes(), held).hasProgress();
  }
}
