package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.Leases;
import io.scheduleddb.scheduler.statemachine.core.QueueTickets;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.statemachine.queue.QueueTicketTransitions;
import io.scheduleddb.scheduler.step.LegacyWaits;
import io.scheduleddb.scheduler.step.OpenDescendants;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Suspends and wakes executions.
///
/// A suspension ends the lease but not the attempt. The execution stays `LEASED`, so overlap
/// policies and pauses treat it as running, while it holds no queue capacity and no memory. Its
/// ticket has the earliest deadline of its [Waits]. It wakes directly into its queue, and so never
/// meets a misfire policy.
final class Suspensions {
  /// The new waits of a suspension that the reservation for its lease's outcome covers.
  private static final int RESERVED_WAITS = 8;

  private Suspensions() {}

  static void suspend(LeasedSteps steps, LeaseReport.Suspend report, ApplyContext context) {
    StepRecords records = steps.records();
    StepState state = records.state();
    LeaseReport.Snooze snooze = report.snooze();
    Instant snoozeEnd =
        snooze == null ? null : Waits.withinLifetime(context.now().plus(snooze.delay()), state);
    List<StoredStep> listed = Waits.begin(steps, report.waits(), RESERVED_WAITS);
    Instant until =
        Stream.concat(
                Stream.ofNullable(snoozeEnd),
                Stream.concat(listed.stream(), records.openWaits().stream())
                    .flatMap(step -> Stream.ofNullable(step.until())))
            .min(Instant::compareTo)
            .orElse(context.now());
    SlotEntry entry = Objects.requireNonNull(context.entry(steps.job(), steps.lease().due()));
    QueueTicket ticket = Leases.ticket(steps.lease(), entry, context);
    state.resumedAt = context.now();
    state.queuedAt = ticket.since();
    state.snoozedUntil = LegacyWaits.storedSnoozeEnd(state, snoozeEnd);
    steps.save();

    StoredLease lease = snooze == null ? steps.lease() : steps.lease().saving(snooze.checkpoint());
    context.writer().leases().put(lease.released(until).in(StoredLease.Phase.SUSPENDED));
    context.writer().leases().waitDeadline(lease.job(), lease.due(), null);
    LeaseCheckpoints.attemptEnded(entry, context);
    Leases.free(lease, context);

    boolean keepsKey =
        snooze != null
            && context.queues().keyConcurrency(ticket.placement()) > 0
            && !QueueTickets.releasesKey(ticket, context)
            && !mayAwaitChildren(steps, context);
    context.putTicket(
        ticket
            .at(
                QueueTickets.holdsKey(steps.job(), ticket, context)
                    ? Stage.LENDING
                    : keepsKey ? Stage.RETRY : Stage.SUSPENDED)
            .with(new QueueTicket.Work(state.handler, until)));
    context.free(ticket.placement());
    boolean hasEnded = Waits.endDue(steps.job(), records, context);
    if (hasEnded || !until.isAfter(context.now()) || listed.stream().anyMatch(StoredStep::isDone)) {
      update(records, true, context);
    } else {
      context.events().expiresAt(until);
    }
  }

  /// Returns whether the lease that has suspended an execution repeats that with a delay of zero. A
  /// worker does so when it finds out too late that its handler could continue. The execution then
  /// wakes, and its waits stay open.
  static boolean isWakeRequest(LeaseCommand.Report report, ApplyContext context) {
    if (!(report.action() instanceof LeaseReport.AwaitAny(_, var snooze))
        || snooze == null
        || !snooze.delay().isZero()) {
      return false;
    }
    LeaseId id = report.lease();
    StoredLease latest = context.writer().leases().lease(id.job(), id.due());
    SlotEntry entry = context.writer().entry(id.job(), id.due());
    if (latest == null || !latest.id().equals(id) || entry == null || !isWaiting(entry, context)) {
      return false;
    }
    StepRecords records = context.steps(id.job(), id.due());
    // Without a deadline, it has been woken, and only a pause holds it.
    return records != null && Leases.ticket(latest, entry, context).deadline() != null;
  }

  /// Returns whether a snooze may be a wait for jobs that need its key: for its descendants, or for
  /// the jobs that fill its namespace. The SDKs snooze while a quota refuses their children.
  private static boolean mayAwaitChildren(LeasedSteps steps, ApplyContext context) {
    StoredLease lease = steps.lease();
    StepState state = steps.records().state();
    OpenDescendants descendants = new OpenDescendants(lease.job(), lease.due());
    Long refusedUnder =
        context.notes().note(lease.job(), lease.due(), ExecutionNote.CHILDREN_REFUSED);
    return (steps.records().hasOpenDescendants()
            && descendants.hasSharedKey(context.notes(), state.generation))
        || Objects.equals(refusedUnder, lease.fence());
  }

  /// Begins waits under a lease that continues, and returns when its holder should ask again.
  static @Nullable Duration beginAndContinue(
      LeasedSteps steps, List<LeaseReport.Wait> waits, ApplyContext context) {
    StepRecords records = steps.records();
    var _ = Waits.begin(steps, waits, 0);
    if (Waits.endDue(steps.job(), records, context) || !waits.isEmpty()) {
      steps.save();
      update(records, false, context);
    }
    return records.openWaits().stream()
        .map(wait -> Waits.checkAfter(wait, context.now()))
        .min(Duration::compareTo)
        .orElse(null);
  }

  /// Ends those of `steps` that are open waits for groups without open children.
  static void endCompleteGroups(StepRecords records, List<StoredStep> steps, ApplyContext context) {
    List<StoredStep> complete =
        steps.stream()
            .filter(
                step -> Waits.isCompleteGroup(step, records, context) && records.isOpenWait(step))
            .toList();
    if (!complete.isEmpty()) {
      complete.forEach(group -> Waits.end(group, records, context));
      waitEnded(records, context);
    }
  }

  /// Saves the state after a change to the waits of an execution, and sets its next deadline. A
  /// suspended execution wakes instead if `hasEnded`, or if it has nothing left to wait for.
  static void update(StepRecords records, boolean hasEnded, ApplyContext context) {
    StepState state = records.state();
    SlotEntry entry = context.writer().entry(records.job(), records.due());
    Instant next = records.openWaits().stream().findFirst().map(StoredStep::until).orElse(null);
    if (entry != null && isWaiting(entry, context)) {
      Instant armed = Objects.requireNonNull(context.ticket(entry)).deadline();
      Instant snoozeEnd = LegacyWaits.snoozeEnd(state, next != null, armed);
      Instant until =
          snoozeEnd != null && (next == null || snoozeEnd.isBefore(next)) ? snoozeEnd : next;
      // A ticket without a deadline means that only a pause has kept the execution from waking.
      if (!hasEnded && until != null && until.isAfter(context.now()) && armed != null) {
        records.save(context.notes());
        moveDeadline(entry, until, context);
        return;
      }
      resume(records, entry, context);
    } else {
      records.save(context.notes());
    }
    context.writer().leases().waitDeadline(records.job(), records.due(), next);
    if (next != null) {
      context.events().expiresAt(next);
    }
  }

  /// Like [#update] after a wait has ended early, but without reading the other waits. The
  /// execution keeps its deadline, which may now be too early; [WaitExpiry] then sets the next.
  static void waitEnded(StepRecords records, ApplyContext context) {
    if (!records.hasListedWaits() || !context.keepsEarlyEvents()) {
      update(records, true, context);
      return;
    }
    SlotEntry entry = context.writer().entry(records.job(), records.due());
    if (entry == null || !isWaiting(entry, context)) {
      records.save(context.notes());
      return;
    }
    Instant deadline = Objects.requireNonNull(context.ticket(entry)).deadline();
    resume(records, entry, context);
    // If a pause has kept the execution from waking, the deadline has left the ticket before.
    if (deadline != null) {
      context.writer().leases().waitDeadline(records.job(), records.due(), deadline);
      context.events().expiresAt(deadline);
    }
  }

  private static void resume(StepRecords records, SlotEntry entry, ApplyContext context) {
    records.state().endSuspension();
    records.state().resumedAt = context.now();
    records.save(context.notes());
    wake(Objects.requireNonNull(context.writer().job(entry.job())), entry, context);
  }

  private static void moveDeadline(SlotEntry entry, Instant until, ApplyContext context) {
    StoredLease lease =
        Objects.requireNonNull(context.writer().leases().lease(entry.job(), entry.due()));
    QueueTicket ticket = Objects.requireNonNull(context.ticket(entry));
    context.writer().leases().put(lease.released(until).in(StoredLease.Phase.SUSPENDED));
    context.putTicket(
        ticket.with(new QueueTicket.Work(Objects.requireNonNull(ticket.work()).handler(), until)));
    context.events().expiresAt(until);
  }

  /// Returns whether an execution is suspended, and hasn't been woken.
  private static boolean isWaiting(SlotEntry entry, ReadContext context) {
    return entry.state() == LEASED && context.isSuspended(entry);
  }

  /// Returns whether an execution is suspended for a sleep or snooze, among other waits or not.
  static boolean isSleeping(SlotEntry entry, ReadContext context) {
    StepRecords records =
        isWaiting(entry, context) ? context.steps(entry.job(), entry.due()) : null;
    return records != null && hasSleep(records);
  }

  /// Returns whether the waits of a suspended execution include a sleep or snooze.
  private static boolean hasSleep(StepRecords records) {
    List<StoredStep> waits = records.openWaits();
    return waits.isEmpty()
        || records.state().snoozedUntil != null
        || waits.stream().anyMatch(Suspensions::isSleep);
  }

  /// Ends the sleeps and the snooze of an execution for which [#isSleeping] holds.
  static void endSleeps(SlotEntry entry, ApplyContext context) {
    StepRecords records = Objects.requireNonNull(context.steps(entry.job(), entry.due()));
    records.openWaits().stream()
        .filter(Suspensions::isSleep)
        .forEach(sleep -> Waits.end(sleep, records, context));
    update(records, true, context);
  }

  private static boolean isSleep(StoredStep wait) {
    return wait.kind() == StoredStep.Kind.SLEEP;
  }

  /// Queues a suspended execution, unless it has already been woken. If a pause holds it, its
  /// ticket only loses its deadline, and its key unless the job holds that.
  static void wake(Job job, SlotEntry entry, ApplyContext context) {
    if (!isWaiting(entry, context)) {
      return;
    }
    if (context.note(entry, ExecutionNote.HELD_SINCE) == null) {
      QueueTicketTransitions.enqueueResumed(job, entry, context);
      return;
    }
    StoredLease lease =
        Objects.requireNonNull(context.writer().leases().lease(entry.job(), entry.due()));
    QueueTicket ticket = Leases.ticket(lease, entry, context);
    Stage stage =
        ticket.stage() == Stage.LENT
            ? Stage.LENT
            : QueueTickets.holdsKey(job, ticket, context) ? Stage.LENDING : Stage.SUSPENDED;
    String handler = Objects.requireNonNull(lease.holder().handler());
    context.putTicket(ticket.at(stage).with(new QueueTicket.Work(handler, null)));
    context.free(ticket.placement());
  }
}
