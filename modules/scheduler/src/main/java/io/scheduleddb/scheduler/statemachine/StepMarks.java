package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.scheduler.policy.Overdraft;
import io.scheduleddb.scheduler.step.StepRecords;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// Stores marks: short texts in which a worker records for later passes how the calls of a handler
/// overlapped. An execution has a set of them, so reports can be repeated and reordered. The server
/// never interprets one.
final class StepMarks {
  /// An estimate of the record of a mark.
  static final int RECORD_BYTES = 2 * StepLimits.MAX_MARK_LENGTH;

  /// The new marks of a suspension that are accepted even if there is no room for steps.
  private static final int RESERVED_MARKS = 16;

  /// About how many marks a range query reads in the time of one lookup.
  private static final int MARKS_PER_LOOKUP = 8;

  private StepMarks() {}

  /// Applies `change`, and adds the marks of its report: both, or neither if this throws.
  static ReportResult addWith(
      LeaseCommand.Report report, LeasedSteps steps, Function<LeasedSteps, ReportResult> change) {
    StepRecords records = steps.records();
    // Parallel steps can each repeat hundreds of marks, which one query reads much faster.
    Predicate<String> isKnown =
        report.marks().size() > records.state().marks / MARKS_PER_LOOKUP
            ? Set.copyOf(records.marks())::contains
            : records::hasMark;
    List<String> added = report.marks().stream().distinct().filter(isKnown.negate()).toList();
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
