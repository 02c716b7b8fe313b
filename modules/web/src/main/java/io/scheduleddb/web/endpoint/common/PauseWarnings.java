package io.scheduleddb.web.endpoint.common;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.web.http.ApiRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Warns when a request asks for work to run now, but a wider pause holds it back.
public final class PauseWarnings {
  private PauseWarnings() {}

  /// Returns the warnings about the pauses of a job's queue and of the cluster.
  public static List<String> of(ApiRequest exchange, Job job) {
    List<String> warnings = new ArrayList<>(ofCluster(exchange));
    String queue = job.spec().placement().queue();
    if (queue != null && services(exchange).queues().settings(queue).paused()) {
      warnings.add(
          "queue %s is paused, so its jobs wait until you resume it"
              .formatted(NamespaceName.local(queue)));
    }
    return warnings;
  }

  /// Like [#of], for a redelivery or backfill, which the job's own pause also holds.
  public static List<String> ofRepetition(ApiRequest exchange, Job job) {
    List<String> warnings = new ArrayList<>(of(exchange, job));
    if (job.status() == JobStatus.PAUSED) {
      warnings.add(
          "job %s is paused, so this waits until you resume it".formatted(job.id().name()));
    }
    return warnings;
  }

  /// Returns a warning if all deliveries are paused.
  public static List<String> ofCluster(ApiRequest exchange) {
    return services(exchange).deliveries().state(Consistency.LOCAL) instanceof DeliveryState.Paused
        ? List.of(
            "deliveries are paused in the whole cluster, so nothing runs until they are resumed")
        : List.of();
  }

  /// A key that covers a job may learn why the job waits, even if it can't read the queue.
  private static Services services(ApiRequest exchange) {
    return Objects.requireNonNull(exchange.node()).services();
  }
}
