package io.scheduleddb.web.binding;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.lease.QueueLeases;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StandbyPoll;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.LeaseService;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A [LeaseService] for a key that is restricted to some jobs. A worker gets whichever job of its
/// queue is next, so the key must cover the whole queue.
record BoundLeaseService(LeaseService all, KeyBinding binding) implements LeaseService {
  static void requireWholeQueue(KeyBinding binding, String name) {
    if (!binding.covers(name, Map.of())) {
      throw BoundJobs.forbidden(
          "it doesn't cover all jobs of queue \"" + NamespaceName.local(name) + "\"");
    }
  }

  @Override
  public boolean hasWork(LeaseRequest request, Consistency consistency) {
    requireWholeQueue(binding, request.queue());
    return all.hasWork(request, consistency);
  }

  @Override
  public StandbyPoll standBy(LeaseRequest request, BooleanSupplier isOpen) {
    requireWholeQueue(binding, request.queue());
    return all.standBy(request, isOpen);
  }

  @Override
  public @Nullable String passOnRetry(LeaseRequest request) {
    requireWholeQueue(binding, request.queue());
    return all.passOnRetry(request);
  }

  @Override
  public List<GrantedLease> lease(LeaseRequest request) {
    requireWholeQueue(binding, request.queue());
    return all.lease(request);
  }

  @Override
  public List<GrantedLease> take(LeaseRequest request) {
    requireWholeQueue(binding, request.queue());
    return all.take(request);
  }

  @Override
  public void onWork(Consumer<String> listener) {
    throw BoundJobs.forbidden("it covers only some jobs, but this request applies to all queues");
  }

  /// The tokens authorize the reports.
  @Override
  public List<ReportResult> report(List<LeaseReport> reports, boolean isDeferrable) {
    return all.report(reports, isDeferrable);
  }

  @Override
  public ResultPage<LeaseStatus, LeaseStatus.Position> leases(
      LeaseStatus.Filter filter,
      LeaseStatus.@Nullable Position after,
      int limit,
      Consistency consistency) {
    Set<String> queues =
        new HashSet<>(filter.queues().isEmpty() ? binding.queues() : filter.queues());
    if (!binding.queues().isEmpty() && queues.retainAll(binding.queues()) && queues.isEmpty()) {
      return new ResultPage<>(List.of(), null);
    }
    Map<String, String> labels = new HashMap<>(filter.labels());
    labels.putAll(binding.labels());
    LeaseStatus.Filter covered =
        new LeaseStatus.Filter(filter.namespace(), queues, filter.jobs(), labels);
    return all.leases(covered, after, limit, consistency);
  }

  @Override
  public QueueLeases leasesOf(String queue) {
    requireWholeQueue(binding, queue);
    return all.leasesOf(queue);
  }
}
