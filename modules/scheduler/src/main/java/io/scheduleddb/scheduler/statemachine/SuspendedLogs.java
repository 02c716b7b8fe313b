package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.NoteType;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import org.jspecify.annotations.Nullable;

/// Carries the log of an attempt across its suspensions. A report replaces the attempt's log, but
/// has only the lines of its own lease.
final class SuspendedLogs {
  private SuspendedLogs() {}

  /// Keeps the stored log for the next lease.
  static void keep(LeaseId lease, ApplyContext context) {
    String log = context.notes().note(lease.job(), lease.due(), ExecutionNote.log(lease.attempt()));
    if (log != null) {
      context.putNote(
          lease.job(),
          lease.due(),
          ExecutionNote.SUSPENDED_LOG,
          new NoteType.LogSoFar(lease.attempt(), log));
    }
  }

  /// Returns the log of the attempt's earlier leases, or null.
  static @Nullable String of(LeaseId lease, ApplyContext context) {
    NoteType.LogSoFar note =
        context.notes().note(lease.job(), lease.due(), ExecutionNote.SUSPENDED_LOG);
    return note != null && note.attempt() == lease.attempt() ? note.text() : null;
  }

  /// Puts the earlier lines before those of a report. A report without a log needs no query.
  static LeaseCommand.Report continued(LeaseCommand.Report report, ApplyContext context) {
    AttemptOutput own = report.output();
    String earlier = own.log() == null ? null : of(report.lease(), context);
    if (earlier == null) {
      return report;
    }
    AttemptOutput joined =
        new AttemptOutput(earlier + "\n" + own.log(), own.stackTrace(), own.result());
    return report.with(joined.limitedTo(AttemptOutput.MAX_TEXT_BYTES));
  }
}
