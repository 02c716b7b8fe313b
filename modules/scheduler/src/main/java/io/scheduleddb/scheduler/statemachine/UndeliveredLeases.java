package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.NoteType;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.coordination.AppliedLog;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Ends a lease that no worker has received, so that it costs no attempt.
///
/// A poll can time out or lose its connection after it was logged. Its node then reports the leases
/// as undelivered. But a repetition of the poll on any node gets the same leases, so they end only
/// once every poll that got them has been reported.
final class UndeliveredLeases {
  private UndeliveredLeases() {}

  /// Returns the reports for a poll whose caller is gone, or null if there are none.
  static @Nullable Command reports(LeaseRequest poll, Reply.LeasesTaken reply, AppliedLog log) {
    LeaseReport.Release release = LeaseReport.Release.ofUndelivered(poll);
    List<LeaseCommand.Report> reports =
        reply.leases().stream()
            .filter(
                taken -> !release.isUndelivered() || log.countsPollsSince(taken.lease().fence()))
            .map(taken -> new LeaseCommand.Report(taken.lease().id(), release, null))
            .toList();
    return reports.isEmpty() ? null : new LeaseCommand.ReportLeases(reports);
  }

  /// Counts a repeated poll that gets an open lease.
  static void repeated(StoredLease lease, ApplyContext context) {
    if (context.has(LogFeature.COUNTED_POLLS)) {
      put(lease, repeats(lease, context) + 1, context);
    }
  }

  /// Counts an undelivered response, and returns whether no other can have delivered the lease.
  static boolean wasLastResponse(StoredLease lease, ApplyContext context) {
    int others = repeats(lease, context);
    if (others > 0) {
      put(lease, others - 1, context);
    }
    return others == 0;
  }

  private static int repeats(StoredLease lease, ApplyContext context) {
    NoteType.RepeatedPolls polls =
        context.notes().note(lease.job(), lease.due(), ExecutionNote.REPEATED_POLLS);
    return polls != null && polls.fence() == lease.fence() ? polls.count() : 0;
  }

  private static void put(StoredLease lease, int count, ApplyContext context) {
    context.putNote(
        lease.job(),
        lease.due(),
        ExecutionNote.REPEATED_POLLS,
        count == 0 ? null : new NoteType.RepeatedPolls(lease.fence(), count));
  }
}
