package io.scheduleddb.web.observe;

import io.scheduleddb.api.lease.QueueLeases;
import io.scheduleddb.api.lease.WorkerStatus;
import io.scheduleddb.api.service.LeaseService;
import io.scheduleddb.web.lease.RecentWorkers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The leases and workers of each monitored queue that has any, or whose jobs wait for a worker.
final class WorkerGauges {
  private final RecentWorkers recent;
  private final DynamicGauges leased;
  private final DynamicGauges workers;
  private final DynamicGauges readyWait;

  WorkerGauges(MeterFactory meterFactory, RecentWorkers recent) {
    this.recent = recent;
    leased =
        new DynamicGauges(
            meterFactory, "scheduled_db_queue_leased", "Open leases of a queue", "queue");
    workers =
        new DynamicGauges(
            meterFactory,
            "scheduled_db_queue_workers",
            "Workers that have polled this node for a queue in the last minute",
            "queue");
    readyWait =
        new DynamicGauges(
            meterFactory,
            "scheduled_db_queue_worker_wait_seconds",
            "How long the oldest execution that needs only a worker has been waiting",
            "queue");
  }

  /// Updates the gauges for the queues in `reading`.
  void show(NodeReading reading, LeaseService service) {
    List<String> names =
        reading.queues().items().stream().map(each -> each.queue().name()).toList();
    Map<String, List<WorkerStatus>> pollers = recent.of(Set.copyOf(names), reading.at());
    Map<String, Double> leaseCounts = new HashMap<>();
    Map<String, Double> workerCounts = new HashMap<>();
    Map<String, Double> waits = new HashMap<>();
    for (String name : names) {
      QueueLeases leases = service.leasesOf(name);
      long count =
          pollers.getOrDefault(name, List.of()).stream().map(WorkerStatus::name).distinct().count();
      if (count > 0 || leases.leased() > 0 || leases.readySince() != null) {
        leaseCounts.put(name, (double) leases.leased());
        workerCounts.put(name, (double) count);
        waits.put(name, reading.age(leases.readySince()));
      }
    }
    leased.show(leaseCounts);
    workers.show(workerCounts);
    readyWait.show(waits);
  }
}
