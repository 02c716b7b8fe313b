package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.testkit.model.SeenLease;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import java.util.List;

/// Checks the responses that workers and receivers see. A forged token is unknown, a superseded one
/// is refused, a repeated report isn't applied again, and an idle poll writes nothing.
public final class HoldersGetClearAnswers extends Promise {
  private final LeaseRecorder recorder;

  public HoldersGetClearAnswers(LeaseRecorder recorder) {
    this.recorder = recorder;
  }

  public void forged(ReportResult result) {
    check(result instanceof ReportResult.UnknownToken, "a forged token was recognized", result);
  }

  /// Returns whether a worker's execution has been leased again.
  public boolean isSuperseded(LeaseId id) {
    SeenLease latest = recorder.catchUp().latest.get(ExecutionKey.of(id));
    return id.isOfWorker() && latest != null && latest.id.fence() > id.fence();
  }

  /// Checks the response to a report with a real token.
  ///
  /// @param superseded the result of [#isSuperseded] before the report was sent
  public void answered(LeaseId id, boolean superseded, ReportResult result) {
    boolean unknown = result instanceof ReportResult.UnknownToken;
    check(!unknown || isGone(id), "a real token is unknown", id);
    check(
        !superseded || unknown || result instanceof ReportResult.Ended,
        "a superseded token wasn't refused",
        id,
        result);
  }

  /// Checks the response to the repetition of a report that was accepted.
  public void repeated(LeaseId id, LeaseReport.Action action, ReportResult result) {
    check(
        !(result instanceof ReportResult.Accepted accepted && accepted.applied()),
        "a report was applied twice",
        id,
        action);
    check(
        !(action instanceof LeaseReport.Complete)
            || result instanceof ReportResult.Accepted
            || isGone(id)
            || recorder.catchUp().redelivered.contains(ExecutionKey.of(id)),
        "a repeated completion was refused",
        id,
        result);
  }

  /// Checks the entries that were committed while workers polled queues without work.
  public void idle(List<LogEntry> entries) {
    for (LogEntry entry : entries) {
      check(
          entry.commands().stream().noneMatch(it -> it.unwrapped() instanceof LeaseCommand),
          "idle polling wrote to the log",
          entry);
    }
  }

  private boolean isGone(LeaseId id) {
    return !recorder.catchUp().jobs.containsKey(id.job())
        || recorder.catchUp().purged.of(id.job()).contains(id.due());
  }
}
