package io.scheduleddb.web.observe;

import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.api.telemetry.Telemetry;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A sample of the node's state, taken once per scrape and shared by all gauges.
record NodeReading(
    Map<JobStatus, Long> jobs,
    Map<JobHealth.Reason, Long> unhealthyJobs,
    JobService.Backlog backlog,
    Telemetry.Vitals vitals,
    DeliveryState deliveries,
    boolean isStorageHeld,
    ClusterView view,
    NodeServices.Storage storage,
    Page<QueueService.Details> queues,
    Instant at) {

  static NodeReading of(NodeServices node) {
    return new NodeReading(
        node.scheduling().counts(),
        node.scheduling().unhealthyCounts(),
        node.scheduling().backlog(),
        node.scheduling().vitals(),
        node.services().deliveries().storedState(),
        node.services().deliveries().heldSince() != null,
        node.replicator().view(),
        node.storage().get(),
        node.services().queues().monitored(),
        node.clock().instant());
  }

  long jobs(JobStatus status) {
    return jobs.getOrDefault(status, 0L);
  }

  /// Returns how long the oldest waiting entry has been due, in seconds; 0 if none is due.
  double oldestDueAge() {
    return age(vitals.oldestDue());
  }

  /// Returns the seconds since `then`; 0 if it is null or in the future.
  double age(@Nullable Instant then) {
    return then == null || then.isAfter(at) ? 0 : seconds(Duration.between(then, at));
  }

  /// Returns the number of committed entries that this node hasn't applied.
  long applyLag() {
    return Math.max(0, view.commitIndex() - view.appliedIndex());
  }

  static double seconds(Duration duration) {
    return duration.toNanos() / 1e9;
  }
}
