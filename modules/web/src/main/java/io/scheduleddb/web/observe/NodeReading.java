package io.scheduleddb.web.observe;

import io.scheduleddb.api.delivery.DeliveryState;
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

/// A node as it was when metrics were asked for: read once, for all gauges.
record NodeReading(
    Map<JobStatus, Long> jobs,
    JobService.Backlog backlog,
    Telemetry.Vitals vitals,
    DeliveryState deliveries,
    ClusterView view,
    NodeServices.Storage storage,
    Page<QueueService.Shown> queues,
    Instant at) {

  static NodeReading of(NodeServices node) {
    return new NodeReading(
        node.scheduling().counts(),
        node.scheduling().backlog(),
        node.scheduling().vitals(),
        node.services().deliveries().storedState(),
        node.replicator().view(),
        node.storage().get(),
        node.services().queues().watched(),
        node.clock().instant());
  }

  long jobs(JobStatus status) {
    return jobs.getOrDefault(status, 0L);
  }

  /// For how long the first entry that waits to be started has been due, in seconds; 0 when nothing
  /// that waits is due.
  double oldestDueAge() {
    return age(vitals.oldestDue());
  }

  /// How long ago that was, in seconds; 0 when it is still to come, or there is nothing.
  double age(@Nullable Instant then) {
    return then == null || then.isAfter(at) ? 0 : seconds(Duration.between(then, at));
  }

  /// How many entries are committed and not applied here.
  long applyLag() {
    return Math.max(0, view.commitIndex() - view.appliedIndex());
  }

  static double seconds(Duration duration) {
    return duration.toNanos() / 1e9;
  }
}
