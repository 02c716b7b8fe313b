package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.LeaseStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Detects that a poll is about to lease a retry that its own worker has failed. Thread-safe.
///
/// That takes two queries, which most polls must not pay for. This node therefore remembers the
/// workers whose retries were recently left in a queue, and examines only their polls.
public final class QueuedRetries {
  private static final int MAX_WORKERS = 2_000;

  /// A retry that is queued for longer is behind a backlog or a limit, and goes to any worker.
  private static final Duration RETENTION = Duration.ofMinutes(1);

  private record Worker(String queue, String name) {}

  private final JobStore.Reader reader;
  private final InstantSource clock;

  /// When the latest retry of each worker was queued, oldest first.
  private final SequencedMap<Worker, Instant> queuedAt = new LinkedHashMap<>();

  public QueuedRetries(JobStore.Reader reader, InstantSource clock) {
    this.reader = reader;
    this.clock = clock;
  }

  /// Returns the worker that has failed the attempt that precedes a command's, or null if there is
  /// none or it has no name.
  public static StoredLease.@Nullable Holder failedBy(
      QueueCommand.Enqueue enqueue, LeaseStore.View leases) {
    return enqueue.entry().attempt() == 1
        ? null
        : failedBy(enqueue.entry().job(), enqueue.entry().due(), leases);
  }

  private static StoredLease.@Nullable Holder failedBy(
      long job, Instant due, LeaseStore.View leases) {
    StoredLease last = leases.lease(job, due);
    return last != null
            && last.holder().worker() != null
            && (last.phase() == StoredLease.Phase.FAILED
                || last.phase() == StoredLease.Phase.EXPIRED)
        ? last.holder()
        : null;
  }

  /// Notes the retries that entries have queued. Call this inside their transaction, so that no
  /// poll finds them earlier and the applier needs no reader.
  public void applied(List<LogEntry> entries, LeaseStore.View leases) {
    for (LogEntry entry : entries) {
      for (Command command : entry.commands()) {
        if (command.unwrapped() instanceof QueueCommand.Enqueue enqueue) {
          StoredLease.Holder holder = failedBy(enqueue, leases);
          if (holder != null && holder.worker() != null) {
            note(new Worker(holder.queue(), holder.worker()));
          }
        }
      }
    }
  }

  private synchronized void note(Worker worker) {
    queuedAt.putLast(worker, clock.instant());
    if (queuedAt.size() > MAX_WORKERS) {
      queuedAt.pollFirstEntry();
    }
  }

  private synchronized boolean isRecent(Worker worker) {
    Instant at = queuedAt.get(worker);
    return at != null && at.plus(RETENTION).isAfter(clock.instant());
  }

  /// Returns the first ticket that a poll would lease if its worker has just failed that execution,
  /// and otherwise null.
  public @Nullable QueueTicket ownRetry(LeaseRequest request) {
    String worker = request.worker();
    if (worker == null || !isRecent(new Worker(request.queue(), worker))) {
      return null;
    }
    for (QueueTicket first : reader.leases().ready(request.queue(), request.handlers(), 1)) {
      StoredLease.Holder holder = failedBy(first.job(), first.due(), reader.leases());
      if (holder != null && worker.equals(holder.worker())) {
        return first;
      }
    }
    return null;
  }
}
