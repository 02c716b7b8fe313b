package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.NoteType;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.store.LeaseStore;
import io.scheduleddb.scheduler.policy.Overdraft;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.QueueTickets;
import java.time.Duration;
import java.util.Objects;

/// Ends a deadlock between a step that needs space and the executions that would free it. A worker
/// keeps its lease while it repeats a refused step, and with it one of its slots, a concurrency key
/// or a share of a concurrency limit. If other executions may be waiting for those, the execution
/// is snoozed instead. That uses no attempt, but the step runs again, so it happens in no other
/// case, and no worker gets the execution until there is room.
final class RefusedSteps {
  private static final Duration SNOOZE = Duration.ofSeconds(30);

  private RefusedSteps() {}

  /// Returns the result to report for a step or wait that has been refused.
  static ReportResult resolve(StoredLease lease, Problem problem, ApplyContext context) {
    if (!lacksSpace(problem, context)
        || lease.phase().stop() != null
        || !blocksOthers(lease, context)
        || !snooze(lease, context)) {
      return new ReportResult.Rejected(problem);
    }
    NoteType.LackingRoom lacking =
        problem.kind() == Problem.Kind.CAPACITY
            ? NoteType.LackingRoom.DISK
            : NoteType.LackingRoom.MAX_BYTES;
    context.putNote(lease.job(), lease.due(), ExecutionNote.AWAITS_ROOM, lacking);
    return new ReportResult.Rejected(
        Problem.of(
            Problem.Kind.LEASE_ENDED,
            "the step isn't stored, and the execution is snoozed until others have made room: "
                + problem.detail()));
  }

  /// Ends a new lease before its worker gets it, if a refused step would be refused again. Returns
  /// whether it did.
  static boolean snoozeAgain(StoredLease lease, ApplyContext context) {
    NoteType.LackingRoom lacking =
        context.notes().note(lease.job(), lease.due(), ExecutionNote.AWAITS_ROOM);
    if (lacking == null) {
      return false;
    }
    if (!hasRoom(lease, lacking, context) && snooze(lease, context)) {
      return true;
    }
    context.putNote(lease.job(), lease.due(), ExecutionNote.AWAITS_ROOM, null);
    return false;
  }

  private static boolean hasRoom(
      StoredLease lease, NoteType.LackingRoom lacking, ApplyContext context) {
    int storedBytes = context.stepsOrEmpty(lease.job(), lease.due()).state().storedBytes();
    return lacking == NoteType.LackingRoom.DISK
        ? context.writer().writeBudget().allowsLargeStep(storedBytes)
        : context.hasRoom(
            NamespaceName.of(lease.holder().queue()),
            Overdraft.STEPS.counted(0, storedBytes),
            Overdraft.STEPS);
  }

  /// Returns false if the execution can't be suspended, for example because its lifetime is over.
  private static boolean snooze(StoredLease lease, ApplyContext context) {
    context.putNote(lease.job(), lease.due(), ExecutionNote.CHILDREN_REFUSED, lease.fence());
    try {
      Suspensions.suspend(
          LeasedSteps.of(lease, context), new LeaseReport.Snooze(SNOOZE, null), context);
      return true;
    } catch (ProblemException _) {
      return false;
    }
  }

  /// Once the budget allows no start at all, a snooze would have no effect.
  private static boolean lacksSpace(Problem problem, ApplyContext context) {
    WriteBudget budget = context.writer().writeBudget();
    return problem.code() == Problem.Code.MAX_BYTES_REACHED
        ? context.granted(Overdraft.STEPS) != Overdraft.NONE
        : problem.kind() == Problem.Kind.CAPACITY && budget.isHeld() && budget.allowsStart(true);
  }

  private static boolean blocksOthers(StoredLease lease, ApplyContext context) {
    JobSpec spec = Objects.requireNonNull(context.writer().job(lease.job())).spec();
    QueuePlacement placement = spec.placement();
    // A snooze gives a held key only to descendants.
    boolean freesKey =
        !QueueTickets.holdsKey(spec, context)
            || context.stepsOrEmpty(lease.job(), lease.due()).hasOpenDescendants();
    String queue = placement.name();
    String key = placement.jobKey();
    LeaseStore.Writer leases = context.writer().leases();
    LeaseLimits limits = leases.limits(queue, context.quota(NamespaceName.of(queue)));
    return (key != null
            && freesKey
            && context.queues().settings(queue).concurrencyOf(key) > 0
            && !context.writer().queues().first(queue, key, QueueTicket.Stage.KEY, 1).isEmpty())
        || leases.firstReady(queue) != null
        || (limits.namespace().room() <= 0
            && !leases.readyQueues(NamespaceName.of(queue)).isEmpty());
  }
}
