package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.scheduler.policy.Overdraft;
import io.scheduleddb.scheduler.step.StepRecords;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/// Stores marks: short texts in which a worker tells later passes how the calls of a handler
/// overlapped. An execution has a set of them, so reports can be repeated and reordered. The server
/// never interprets one.
final class StepMarks {
  /// An estimate of the record of a mark.
  static final int RECORD_BYTES = 2 * StepLimits.MAX_MARK_LENGTH;

  /// The new marks of a suspension that are accepted even if there is no room for steps.
  private static final int RESERVED_MARKS = 16;

  private StepMarks() {}

  /// Applies `change`, and adds the marks of its report: both, or neither if this throws.
  static ReportResult addWith(
      LeaseCommand.Report report, LeasedSteps steps, Function<LeasedSteps, ReportResult> change) {
    StepRecords records = steps.records();
    List<String> added =
        report.marks().stream().distinct().filter(mark -> !records.hasMark(mark)).toList();
    if (added.isEmpty()) {
      return change.apply(steps);
    }
    LeasedSteps.checkLimit(records.state().marks + added.size(), StepLimits.MAX_MARKS, "marks");
    if (added.size() > RESERVED_MARKS || !(report.action() instanceof LeaseReport.Suspend)) {
      steps.charge((long) added.size() * RECORD_BYTES, Overdraft.STEPS);
    }
    ReportResult result = change.apply(steps);
    // Other transitions that the change has caused may have saved a later state.
    StepRecords saved = steps.context().steps(records.job(), records.due());
    Objects.requireNonNullElse(saved, records).addMarks(steps.context().notes(), added);
    return result;
  }
}
