package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StepList;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.LeaseTokens;
import io.scheduleddb.scheduler.step.StepRecords;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Handles the values of reported steps outside the state machine.
record StepReports(JobStore.Reader reader, LeaseTokens tokens) {
  /// An estimate of a step or wait in a command or response, without its value.
  private static final int STEP_BYTES = 512;

  private static final ReportResult NO_ROOM =
      new ReportResult.Rejected(
          Problem.of(
              Problem.Kind.UNAVAILABLE,
              "this response can't include the stored results; send the report again"));

  /// Estimates what the steps and waits of a report add to a command.
  int bytes(LeaseReport report) {
    int markBytes = report.marks().size() * (STEP_BYTES / 4);
    return markBytes
        + switch (report.action()) {
          case LeaseReport.SaveStep step -> Utf8Text.size(step.value());
          case LeaseReport.BeginWaits(var waits) -> waitBytes(waits.size(), report.token());
          case LeaseReport.Suspend suspend -> waitBytes(suspend.waits().size(), report.token());
          default -> 0;
        };
  }

  /// Includes a share for the stored steps, because the command reads all that are open waits.
  private int waitBytes(int waits, String token) {
    StepRecords records = records(token);
    return waits * STEP_BYTES + (records == null ? 0 : records.state().steps * (STEP_BYTES / 4));
  }

  /// Returns why a report isn't logged, or null. Unlike other reports, a step adds data.
  @Nullable Problem obstacle(LeaseReport report, Capacity capacity) {
    if (!(report.action() instanceof LeaseReport.SaveStep step)) {
      return null;
    }
    int bytes = Utf8Text.size(step.value());
    if (bytes > StepLimits.MAX_VALUE_BYTES) {
      return Problem.of(
          Problem.Kind.TOO_LARGE,
          "the result of step %s has %d bytes, and the limit is %d; store large data elsewhere, and return its location"
              .formatted(StepNames.quoted(step.name()), bytes, StepLimits.MAX_VALUE_BYTES));
    }
    // The write budget limits steps, but there is none until a rolling upgrade has ended.
    String shortage = capacity.shortage();
    return shortage != null && capacity.headroom().isSpent()
        ? Problem.of(Problem.Kind.CAPACITY, shortage)
        : null;
  }

  /// Adds the stored values, and the waits that have ended, to the results of steps and waits.
  List<ReportResult> withValues(List<LeaseReport> reports, List<ReportResult> results) {
    int roomBytes = StepLimits.MAX_TOTAL_VALUE_BYTES;
    for (int i = 0; i < results.size(); i++) {
      LeaseReport report = reports.get(i);
      ReportResult result = results.get(i);
      boolean isRepeat = result instanceof ReportResult.StepSaved saved && !saved.applied();
      boolean asksForWaits =
          report.after() != null
              && (result instanceof ReportResult.StepSaved
                  || result instanceof ReportResult.WaitsBegun);
      StepRecords records =
          (isRepeat || asksForWaits) && roomBytes > 0 ? records(report.token()) : null;
      StepList ended = null;
      if (asksForWaits && roomBytes > 0) {
        ended =
            records == null
                ? StepList.EMPTY
                : records.waitsEndedAfter(Objects.requireNonNull(report.after()));
        roomBytes -= records == null ? 0 : cost(ended, records);
      }
      if (asksForWaits && ended == null) {
        result = NO_ROOM;
      } else if (result instanceof ReportResult.WaitsBegun begun) {
        result =
            new ReportResult.WaitsBegun(
                begun.lease(), begun.checkAfter(), ended, isBudgetReset(report));
      } else if (result instanceof ReportResult.StepSaved saved
          && report.action() instanceof LeaseReport.SaveStep step) {
        String value =
            saved.applied() ? step.value() : records == null ? null : records.value(step.name());
        roomBytes -= saved.applied() ? 0 : Utf8Text.size(value);
        result =
            value == null
                ? NO_ROOM
                : new ReportResult.StepSaved(
                    saved.applied(),
                    value,
                    saved.lease(),
                    saved.order(),
                    ended,
                    isBudgetReset(report));
      }
      results.set(i, result);
    }
    return results;
  }

  private @Nullable Boolean isBudgetReset(LeaseReport report) {
    LeaseId lease = report.after() != null ? tokens.verify(report.token()) : null;
    if (lease == null) {
      return null;
    }
    return lease.attempt() > 1
        && Objects.equals(
            reader.notes().note(lease.job(), lease.due(), ExecutionNote.PROGRESS),
            lease.attempt() - 1);
  }

  /// Returns the size of the waits in a response, plus a share for the steps that were read to find
  /// them.
  private static int cost(StepList ended, StepRecords records) {
    return ended.steps().size() * STEP_BYTES
        + ended.values().values().stream().mapToInt(Utf8Text::size).sum()
        + (ended.steps().isEmpty() ? 0 : records.state().steps * (STEP_BYTES / 16));
  }

  private @Nullable StepRecords records(String token) {
    LeaseId lease = tokens.verify(token);
    return lease == null ? null : StepRecords.of(reader.notes(), lease.job(), lease.due());
  }
}
