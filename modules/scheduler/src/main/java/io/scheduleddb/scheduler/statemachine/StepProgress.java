package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.step.CallConventions;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.StepRecords;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides which steps and waits are progress, which resets the retry budget.
///
/// A step that handles an error must not be: a handler that undoes its work in the last attempt
/// would be retried, and continue as if the work were still there. So a step counts only if it gets
/// past what ended the previous attempt. The workers of release 1.2 expect a fixed budget.
///
/// The marker of a final failure gets past it too. No later pass runs the failed step again, so the
/// undo or fallback that follows can have retries of its own.
final class StepProgress {
  private StepProgress() {}

  /// Called for a new step or caught failure, before the state is saved.
  ///
  /// @param isLegacy see [LeaseReport#isLegacy]
  static void stepStored(
      StepRecords records,
      int attempt,
      LeaseReport.SaveStep step,
      boolean isLegacy,
      ApplyContext context) {
    if (attempt == 1) {
      return;
    }
    boolean isChecked = context.checksReplay();
    if (step.isFailure()) {
      records.state().caughtInAttempt = isChecked ? attempt : 0;
    } else if (!isChecked || isProgress(records, attempt, step.name(), isLegacy, context)) {
      resetBudget(records, attempt, context);
    }
  }

  private static boolean isProgress(
      StepRecords records, int attempt, String name, boolean isLegacy, ApplyContext context) {
    if (StepNames.plain(name).endsWith(CallConventions.GIVEN_UP)
        && context.has(LogFeature.FAILURES_RESET_BUDGET)) {
      return true;
    }
    Attempt previous = previousAttempt(records, context);
    if (previous == null) {
      return false;
    }
    boolean wasInterrupted = previous.result().errorType() != ErrorType.WORK_FAILED;
    boolean handlesError = records.state().caughtInAttempt == attempt;
    return FailedSteps.isNamed(name, previous.diagnostics().failedStep())
        || (wasInterrupted && !isLegacy && !handlesError);
  }

  static void waitEnded(StepRecords records, ApplyContext context) {
    SlotEntry entry = context.writer().entry(records.job(), records.due());
    if (entry != null && entry.attempt() > 1 && !expectsFixedBudget(records, context)) {
      resetBudget(records, entry.attempt(), context);
    }
  }

  /// A worker that names its failed steps is later than release 1.2, however it sends its waits.
  private static boolean expectsFixedBudget(StepRecords records, ApplyContext context) {
    Attempt previous = records.state().hasLegacyWorker ? previousAttempt(records, context) : null;
    return previous != null && previous.diagnostics().failedStep() == null;
  }

  private static @Nullable Attempt previousAttempt(StepRecords records, ApplyContext context) {
    List<Attempt> attempts = context.writer().lastAttempts(records.job(), records.due(), 1);
    return attempts.isEmpty() ? null : attempts.getLast();
  }

  /// Makes `attempt` the first that counts toward the retry policy. Progress can do that once per
  /// step, so the history keeps only the first attempt and the most recent ones before it.
  private static void resetBudget(StepRecords records, int attempt, ApplyContext context) {
    if (records.state().isOrdered) {
      context.putNote(records.job(), records.due(), ExecutionNote.PROGRESS, attempt - 1);
      context.putNote(records.job(), records.due(), ExecutionNote.SHUTDOWNS, null);
      context
          .writer()
          .removeAttempts(records.job(), records.due(), 2, attempt - 1 - StepLimits.KEPT_ATTEMPTS);
    }
  }
}
