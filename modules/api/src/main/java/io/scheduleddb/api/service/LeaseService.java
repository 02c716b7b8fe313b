package io.scheduleddb.api.service;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.lease.QueueLeases;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StandbyPoll;
import io.scheduleddb.api.log.Replicator.Consistency;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Port for workers and callback receivers. Blocks and reports errors like [JobService]. No method
/// waits for work; long polling is built from [#lease], [#standBy] and [#onWork].
public interface LeaseService {

  /// Returns whether [#lease] may find something. Writes nothing to the log and reads no payload.
  boolean hasWork(LeaseRequest request, Consistency consistency);

  /// Registers a poll that is about to wait. The caller must close it.
  ///
  /// @param isOpen returns whether the worker can still get a response. It must be quick. If it
  ///   returns true, the poll is chosen
  StandbyPoll standBy(LeaseRequest request, BooleanSupplier isOpen);

  /// Keeps a poll that has found work from leasing a retry that its own worker has failed. If
  /// another worker [stands by][#standBy] on this node, its poll is logged first. Doesn't block.
  ///
  /// @return the retry's handler if this node has no other worker for it, and otherwise null
  @Nullable String passOnRetry(LeaseRequest request);

  /// Leases up to `request.total()` executions, or fewer if their payloads are large. Writes
  /// nothing to the log unless this node's store has an execution that the request could lease now,
  /// so a call that finds nothing is cheap.
  List<GrantedLease> lease(LeaseRequest request);

  /// Like [#lease], but need not look for work first. Call it right after [#hasWork] has returned
  /// true.
  List<GrantedLease> take(LeaseRequest request);

  /// Sets the listener that receives a queue's qualified name whenever this node has applied a
  /// change that may let [#lease] succeed for that queue. The listener may run on any thread and
  /// must not block. Needless calls are harmless.
  void onWork(Consumer<String> listener);

  /// Applies reports in order, in as few log entries as possible. Returns one result for each.
  ///
  /// @param isDeferrable whether the worker polls again without waiting for the response
  List<ReportResult> report(List<LeaseReport> reports, boolean isDeferrable);

  /// Applies reports whose sender may be waiting for the response.
  default List<ReportResult> report(List<LeaseReport> reports) {
    return report(reports, false);
  }

  /// Returns the open leases after `after`, or from the first if it is null.
  ResultPage<LeaseStatus, LeaseStatus.Position> leases(
      LeaseStatus.Filter filter,
      LeaseStatus.@Nullable Position after,
      int limit,
      Consistency consistency);

  /// Returns the leases of a queue from this node's store.
  QueueLeases leasesOf(String queue);
}
