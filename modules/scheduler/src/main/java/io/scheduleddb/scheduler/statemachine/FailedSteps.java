package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.AttemptDiagnostics;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Detects an execution that completes without reaching the step whose failure caused its retry.
/// That happens if a loop repeats one name over a list that has become shorter: the remaining items
/// match the stored uses, and are skipped.
final class FailedSteps {
  private FailedSteps() {}

  /// Returns whether the `step` of a failure report names a stored step, in any of its uses.
  static boolean isNamed(String storedName, @Nullable String reported) {
    return StepNames.plain(storedName).replace('\n', ' ').equals(reported);
  }

  /// Records the step that has failed an attempt, unless an earlier one is still unreached.
  static void failed(LeaseId lease, @Nullable String step, ApplyContext context) {
    if (step != null && context.checksReplay() && unreached(lease, context) == null) {
      context.putNote(lease.job(), lease.due(), ExecutionNote.FAILED_STEP, step);
    }
  }

  static void stored(LeaseId lease, String name, ApplyContext context) {
    if (isNamed(name, unreached(lease, context))) {
      forget(lease.job(), lease.due(), context);
    }
  }

  /// Returns the diagnostics for the attempt that a report completes.
  static AttemptDiagnostics completed(LeaseCommand.Report report, ApplyContext context) {
    String step = unreached(report.lease(), context);
    if (step == null) {
      return report.diagnostics();
    }
    forget(report.lease().job(), report.lease().due(), context);
    return new AttemptDiagnostics(report.diagnostics().traceId(), step);
  }

  static void forget(long job, Instant due, ApplyContext context) {
    context.putNote(job, due, ExecutionNote.FAILED_STEP, null);
  }

  private static @Nullable String unreached(LeaseId lease, ApplyContext context) {
    return lease.attempt() == 1
        ? null
        : context.notes().note(lease.job(), lease.due(), ExecutionNote.FAILED_STEP);
  }
}
