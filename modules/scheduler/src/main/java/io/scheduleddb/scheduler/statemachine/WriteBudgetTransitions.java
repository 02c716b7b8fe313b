package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.policy.Reservations;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;

/// Replaces and charges the [WriteBudget]. It is unlimited in log formats without the command that
/// sets it, so its uses need no gate.
final class WriteBudgetTransitions {
  private WriteBudgetTransitions() {}

  static Reply set(PauseCommand.SetWriteBudget command, ApplyContext context) {
    JobStore.Writer writer = context.writer();
    WriteBudget budget = command.budget();
    writer.put(budget, writer.storageHold().updated(budget.isHeld(), context.now()));
    context.effects().add(new Inbox.Message.WriteBudgetSet());
    return new Reply.Done();
  }

  static void charge(long bytes, ApplyContext context) {
    JobStore.Writer writer = context.writer();
    if (bytes > 0 && writer.writeBudget().isLimited()) {
      writer.put(writer.writeBudget().minus(bytes), writer.storageHold());
    }
  }

  /// Charges the budget for steps or children.
  ///
  /// @param storedBytes what their execution has stored so far
  /// @throws ProblemException if it has no room for them
  static void chargeSteps(long bytes, long storedBytes, ApplyContext context) {
    WriteBudget budget = context.writer().writeBudget();
    if (!(bytes <= Reservations.ATTEMPT_BYTES
        ? budget.allowsStart(true)
        : budget.allowsLargeStep(storedBytes))) {
      throw new ProblemException(
          Problem.Kind.CAPACITY,
          "a disk is nearly full, and has no room for %d more bytes of steps or children; executions that have stored more go first, and free theirs when they complete. If this persists, delete jobs or enlarge the volume"
              .formatted(bytes));
    }
    charge(bytes, context);
  }
}
