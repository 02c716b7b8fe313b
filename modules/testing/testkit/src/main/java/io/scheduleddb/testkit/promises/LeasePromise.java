package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.SeenLease;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A checker for one guarantee about leases. It receives the events in the order of the log, each
/// before the [LeaseRecorder] adds it to the model.
abstract class LeasePromise extends Promise {
  final LeaseModel model;

  LeasePromise(LeaseModel model) {
    this.model = model;
  }

  /// Called for an accepted command that isn't about a single lease or call.
  void changed(Command command, Reply reply) {}

  /// Called for a logged poll, before the leases that it opens.
  void polled(LeaseRequest request, List<StoredLease> response, long index) {}

  /// Called when a lease begins. `previous` is the execution's latest lease until now.
  void leased(SeenLease lease, @Nullable SeenLease previous) {}

  /// Called for a logged report.
  void reported(LeaseCommand.Report report, ReportResult result) {}

  void expired(SeenLease lease) {}

  /// Called when a call arrives at its receiver.
  void called(ExecutionKey execution, CallSender.Delivery call, Instant now, Duration takes) {}

  /// Called after each entry, when both the model and the store include it.
  void afterEntry(LogEntry entry, List<Reply> replies, JobStore.Reader store) {}

  /// Called when all work should have ended.
  void finished(JobStore.Reader store) {}
}
