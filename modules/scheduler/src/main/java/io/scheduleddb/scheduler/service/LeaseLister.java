package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.lease.QueueLeases;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.lease.WorkerStatus;
import io.scheduleddb.api.store.JobStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists open leases and their holders.
record LeaseLister(JobStore.Reader reader) {
  private static final int BATCH = 256;

  /// One page examines at most this many leases, so it may be short or empty and still continue.
  private static final int MAX_SCANNED = 20_000;

  ResultPage<LeaseStatus, LeaseStatus.Position> page(
      LeaseStatus.Filter filter, LeaseStatus.@Nullable Position after, int limit) {
    List<LeaseStatus> found = new ArrayList<>();
    LeaseStatus.Position position = Objects.requireNonNullElse(after, before(0));
    int scanned = 0;
    for (Range range : ranges(filter)) {
      position = position.job() < range.first ? before(range.first) : position;
      List<StoredLease> batch =
          reader.leases().open(filter.namespace(), position, range.last, BATCH);
      while (!batch.isEmpty()) {
        for (StoredLease lease : batch) {
          LeaseStatus status = status(lease, filter);
          if (++scanned > MAX_SCANNED || (status != null && found.size() == limit)) {
            return new ResultPage<>(found, position);
          }
          position = new LeaseStatus.Position(lease.job(), lease.due());
          if (status != null) {
            found.add(status);
          }
        }
        batch = reader.leases().open(filter.namespace(), position, range.last, BATCH);
      }
    }
    return new ResultPage<>(found, null);
  }

  /// A range of job numbers.
  private record Range(long first, long last) {}

  private List<Range> ranges(LeaseStatus.Filter filter) {
    if (filter.jobs().isEmpty()) {
      return List.of(new Range(0, Long.MAX_VALUE));
    }
    return filter.jobs().stream()
        .flatMap(id -> Stream.ofNullable(reader.job(id)))
        .map(Job::number)
        .sorted()
        .map(number -> new Range(number, number))
        .toList();
  }

  private static LeaseStatus.Position before(long job) {
    return new LeaseStatus.Position(job, Instant.ofEpochMilli(Long.MIN_VALUE));
  }

  /// Returns null if the lease doesn't match the filter.
  private @Nullable LeaseStatus status(StoredLease lease, LeaseStatus.Filter filter) {
    StoredLease.Holder holder = lease.holder();
    Job job =
        filter.queues().isEmpty() || filter.queues().contains(holder.queue())
            ? reader.job(lease.job())
            : null;
    if (job == null
        || (filter.namespace() != null && !job.id().namespace().equals(filter.namespace()))
        || !job.spec().labels().entrySet().containsAll(filter.labels().entrySet())) {
      return null;
    }
    StoredLease.Timing timing = lease.timing();
    return new LeaseStatus(
        job.id(),
        lease.due(),
        lease.attempt(),
        job.spec().placement().isNamed() || lease.isOfWorker() ? holder.queue() : null,
        holder.handler(),
        holder.worker(),
        lease.fence(),
        timing.leasedAt(),
        timing.heartbeatAt(),
        timing.expiresAt(),
        lease.progress().fraction(),
        lease.progress().message(),
        lease.phase().stop());
  }

  List<WorkerStatus> holders(String queue) {
    Map<String, WorkerStatus> workers = new TreeMap<>();
    for (StoredLease lease : reader.leases().open(queue, QueueLeases.MAX_EXAMINED)) {
      String handler = lease.holder().handler();
      if (handler != null) {
        String name = Objects.toString(lease.holder().worker(), "");
        Instant seen =
            Objects.requireNonNullElse(lease.timing().heartbeatAt(), lease.timing().leasedAt());
        workers.merge(name, new WorkerStatus(name, List.of(handler), 1, seen), WorkerStatus::plus);
      }
    }
    return workers.values().stream().limit(WorkerStatus.MAX_PER_QUEUE).toList();
  }
}
