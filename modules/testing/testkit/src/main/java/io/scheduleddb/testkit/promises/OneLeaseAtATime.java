package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.SeenLease;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import io.scheduleddb.testkit.model.SeenLease.State;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An execution has at most one valid lease, and each lease has a greater fence than the leases and
/// calls before it. Only the open lease can report, except that a completion counts after an expiry
/// until the next lease begins. An undelivered lease ends exactly when no other poll has it.
final class OneLeaseAtATime extends LeasePromise {
  private final Map<ExecutionKey, CallSender.Delivery> lastCalls = new HashMap<>();

  /// How many polls have been given each lease, and haven't reported it as undelivered.
  private final Map<LeaseId, Integer> responses = new HashMap<>();

  OneLeaseAtATime(LeaseModel model) {
    super(model);
  }

  @Override
  void polled(LeaseRequest request, List<StoredLease> leases, long index) {
    leases.forEach(lease -> responses.merge(lease.id(), 1, Integer::sum));
  }

  @Override
  void leased(SeenLease lease, @Nullable SeenLease previous) {
    CallSender.Delivery call = lastCalls.get(ExecutionKey.of(lease.id));
    if (lease.id.isOfWorker() && call != null) {
      check(lease.id.fence() > call.fence(), "the fence isn't above a call's", lease, call.fence());
    }
    if (previous != null) {
      check(!previous.isOpen(), "an execution has two open leases", lease, previous);
      check(
          !lease.id.isOfWorker() || lease.id.fence() > previous.id.fence(),
          "the fence didn't increase",
          lease,
          previous);
    }
  }

  @Override
  void called(ExecutionKey execution, CallSender.Delivery call, Instant now, Duration takes) {
    lastCalls.put(execution, call);
    SeenLease lease = model.latest.get(execution);
    if (lease != null && call.attempt() > lease.id.attempt()) {
      check(!lease.isOpen(), "the next attempt was called during a lease", lease);
      check(call.fence() > lease.id.fence(), "a call's fence isn't above a lease's", lease);
    }
  }

  @Override
  void reported(LeaseCommand.Report report, ReportResult result) {
    SeenLease lease = model.find(report.lease());
    boolean counts =
        result instanceof ReportResult.Extended || result instanceof ReportResult.Accepted;
    if (LeaseReport.Release.UNDELIVERED.equals(report.action())
        && responses.merge(report.lease(), -1, Integer::sum) > 0) {
      check(!counts, "a lease ended although another poll may have delivered it", report, lease);
      return;
    }
    boolean open = lease != null && lease.isOpen();
    // A callback's receiver can also complete after its call has failed.
    boolean lateCompletion =
        lease != null
            && report.action() instanceof LeaseReport.Complete
            && (lease.state == State.EXPIRED || lease.expiredAhead || lease.state == State.DROPPED);
    check(!counts || open || lateCompletion, "an invalid token has reported", report, lease);
    // A node logs a failure without a verdict if the lease wasn't open when it arrived.
    boolean undecided = report.action() instanceof LeaseReport.Fail && report.retry() == null;
    check(counts || !open || undecided, "a report on an open lease was refused", report, lease);
  }
}
