package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.service.Obstacle;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.step.HolderLink;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Determines why an execution doesn't start. Every answer to that question is derived from this
/// class. It only reads, and no decision to start or drop work may depend on it.
public record ObstacleRules(JobStore.Reader reader, Instant now) {
  /// A rate limit opens for a moment before each start, until a poll arrives.
  private static final Duration POLL_LATENCY = Duration.ofMillis(100);

  /// Returns the obstacles of an execution that is due, but neither running nor suspended. There is
  /// at least one, and the first is the one to remove first.
  public List<Obstacle> of(SlotEntry entry) {
    Job job = reader.job(entry.job());
    boolean isPaused = job != null && job.status() == JobStatus.PAUSED;
    return switch (entry.state()) {
      case ExecutionState.Untimed.HELD -> {
        HolderLink holder = job == null ? null : HolderLink.of(reader.notes(), job);
        yield List.of(
            holder == null
                ? new Obstacle.JobPaused(!isPaused)
                : new Obstacle.UniqueKey(holder.id()));
      }
      case ExecutionState.Untimed.PARKED ->
          List.of(isPaused ? new Obstacle.JobPaused(false) : new Obstacle.EarlierExecution());
      case ExecutionState.Untimed.QUEUED, ExecutionState.Untimed.LEASED -> inQueue(job, entry);
      case ExecutionState.Timed _ -> atDispatcher(job, entry);
    };
  }

  /// Returns the predecessors of a job that haven't ended in a run.
  ///
  /// @param due as in [DependentRun]
  public static Obstacle.Predecessors predecessors(Job job, Instant due, JobStore.Reader reader) {
    Set<String> ended = new HashSet<>();
    reader.dependencies().results(job.number(), due).forEach(result -> ended.add(result.name()));
    return new Obstacle.Predecessors(
        job.spec().schedule().predecessors().stream()
            .filter(name -> !ended.contains(name))
            .toList());
  }

  /// Returns the obstacles that concern a whole queue.
  public List<Obstacle> ofQueue(String name) {
    List<Obstacle> all = ofCluster();
    addLimits(settings(name), all);
    return all;
  }

  private List<Obstacle> ofCluster() {
    List<Obstacle> all = new ArrayList<>();
    if (reader.deliveryState() instanceof DeliveryState.Paused pause) {
      all.add(new Obstacle.DeliveriesPaused(pause));
    }
    Instant heldSince = reader.storageHold().activeSince();
    if (heldSince != null) {
      all.add(new Obstacle.DiskFull(heldSince));
    }
    return all;
  }

  /// A storage hold lets the executions start that free space by finishing.
  private List<Obstacle> ofCluster(@Nullable Job job, SlotEntry entry) {
    List<Obstacle> all = ofCluster();
    all.removeIf(each ->
        each instanceof Obstacle.DiskFull
            && job != null
            && reader.writeBudget().allowsStart(true)
            && Reservations.in(reader).isPreferred(job, entry));
    return all;
  }

  private List<Obstacle> atDispatcher(@Nullable Job job, SlotEntry entry) {
    List<Obstacle> all = ofCluster(job, entry);
    if (OverlapRules.isBehindAnother(entry, reader)) {
      all.add(new Obstacle.EarlierExecution());
    } else if (all.isEmpty()) {
      all.add(new Obstacle.Capacity(job != null && quota(job.id().namespace()).limitsCalls()));
    }
    return all;
  }

  private List<Obstacle> inQueue(@Nullable Job job, SlotEntry entry) {
    List<Obstacle> all = ofCluster(job, entry);
    QueueTicket ticket =
        reader.queues().standing(QueuePlacement.NONE, entry.job(), entry.due()).ticket();
    if (ticket == null) {
      // It has left its queue since its entry was read.
      all.add(new Obstacle.Turn(Queue.unlimited("")));
      return all;
    }
    Queue queue = settings(ticket.placement().name());
    String key = ticket.placement().jobKey();
    boolean isBehindKey = !ticket.isPromoted() && key != null;
    addLimits(queue, all);
    if (isBehindKey) {
      all.removeIf(each -> each instanceof Obstacle.Limit && !(each instanceof Obstacle.Throttled));
    } else if (ticket.work() != null) {
      all.add(new Obstacle.Worker(ticket));
    } else {
      // The dispatcher applies the quota to a call only after it has left its queue.
      all.removeIf(each -> each instanceof Obstacle.QuotaReached);
    }
    if (!ticket.isPromoted()) {
      all.add(new Obstacle.Key(key));
    } else if (ticket.work() == null || queue.limitsStarts()) {
      all.add(new Obstacle.Turn(queue));
    }
    return all;
  }

  private void addLimits(Queue queue, List<Obstacle> all) {
    NamespaceName namespace = NamespaceName.of(queue.name());
    LeaseLimits limits = reader.leases().limits(queue.name(), quota(namespace));
    if (queue.paused()) {
      all.add(new Obstacle.QueuePaused(queue));
    }
    if (limits.heldUntil() != null && limits.heldUntil().isAfter(now)) {
      all.add(new Obstacle.Throttled(queue, limits.heldUntil()));
    }
    if (limits.room() <= 0) {
      all.add(new Obstacle.ConcurrencyReached(queue));
    }
    LeaseLimits.Share share = limits.namespace();
    if (share.allowed(now) <= 0) {
      boolean isByRate = share.rate() != null && share.room() > 0;
      all.add(new Obstacle.QuotaReached(namespace, isByRate ? "call_rate" : "concurrency"));
    }
    LeaseLimits.Pace pace = limits.queueRate();
    if (pace != null && pace.opensAt().plus(POLL_LATENCY).isAfter(now)) {
      all.add(new Obstacle.RateReached(queue, pace.rate()));
    }
  }

  private Queue settings(String name) {
    return Objects.requireNonNullElse(reader.queues().queue(name), Queue.unlimited(name));
  }

  private Quota quota(NamespaceName name) {
    Namespace namespace = reader.namespaces().namespace(name);
    return namespace == null ? Quota.NONE : namespace.quota();
  }
}
