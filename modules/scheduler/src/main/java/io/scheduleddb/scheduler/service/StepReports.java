package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.LeaseTokens;
import io.scheduleddb.scheduler.step.StepRecords;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Handles the values of reported steps outside the state machine.
record StepReports(JobStore.Reader reader, LeaseTokens tokens) {
  /// Returns why a report isn't logged, or null. Unlike other reports, a step adds data.
  static @Nullable Problem obstacle(LeaseReport.Action action, Capacity capacity) {
    if (!(action instanceof LeaseReport.SaveStep step)) {
      return null;
    }
    int bytes = Utf8Text.size(step.value());
    if (bytes > StepLimits.MAX_VALUE_BYTES) {
      return Problem.of(
          Problem.Kind.TOO_LARGE,
          "the result of step \"%s\" has %d bytes, and the limit is %d; store large data elsewhere, and return its location"
              .formatted(step.name(), bytes, StepLimits.MAX_VALUE_BYTES));
    }
    // A small value may use the space that is reserved for existing work.
    String shortage = capacity.shortage();
    return shortage != null
            && (bytes > LeaseReport.MAX_EXCERPT_BYTES || shortage.contains(Capacity.FULL))
        ? Problem.of(Problem.Kind.CAPACITY, shortage)
        : null;
  }

  /// Adds the stored values to the results of steps.
  List<ReportResult> withValues(List<LeaseReport> reports, List<ReportResult> results) {
    int roomBytes = StepLimits.MAX_TOTAL_VALUE_BYTES;
    for (int i = 0; i < results.size(); i++) {
      if (results.get(i) instanceof ReportResult.StepSaved saved
          && reports.get(i).action() instanceof LeaseReport.SaveStep step) {
        String value =
            saved.applied()
                ? step.value()
                : roomBytes > 0 ? stored(reports.get(i).token(), step.name()) : null;
        roomBytes -= saved.applied() ? 0 : Utf8Text.size(value);
        results.set(
            i,
            value != null
                ? new ReportResult.StepSaved(saved.applied(), value, saved.lease())
                : new ReportResult.Rejected(
                    Problem.of(
                        Problem.Kind.UNAVAILABLE,
                        "this response can't include the step's stored result; send the report again")));
      }
    }
    return results;
  }

  private @Nullable String stored(String token, String name) {
    LeaseId lease = Objects.requireNonNull(tokens.verify(token));
    StepRecords records = StepRecords.of(reader.notes(), lease.job(), lease.due());
    return records == null ? null : records.value(name);
  }
}
