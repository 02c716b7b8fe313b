package io.scheduleddb.scheduler.explain;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.DurationText;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.service.Explanation.Code;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.api.service.Obstacle;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.QueueStore.Standing;
import io.scheduleddb.api.store.TurnStore;
import io.scheduleddb.scheduler.policy.BlockedKey;
import io.scheduleddb.scheduler.policy.ObstacleText;
import io.scheduleddb.scheduler.step.AwaitedWaits;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Explains the delays that a job's queue or concurrency key causes.
record QueueExplainer(JobStore.Reader reader) {

  /// Renders the obstacles of a queued execution: its key, its worker, and then its queue. A worker
  /// that isn't the first obstacle comes last, because it may well be polling.
  void inLine(
      Job job, SlotEntry entry, List<Obstacle> obstacles, Instant now, List<Reason> reasons) {
    QueuePlacement placement = job.spec().placement();
    Standing standing = reader.queues().standing(placement, entry.job(), entry.due());
    QueueTicket ticket = standing.ticket();
    Instant since = ticket == null ? null : ticket.asked();
    Queue queue = standing.queue();
    if (obstacles.getLast() instanceof Obstacle.Key) {
      reasons.add(
          keyReason(placement, standing, now)
              .with("concurrency_key", placement.key())
              .with("queue", placement.queue())
              .with("key_concurrency", queue.concurrencyOf(placement.key()))
              .with("since", since));
      if (ticket != null && !ticket.stage().hasKey()) {
        addHolder(ticket, reasons);
      }
    }
    if (ticket != null
        && queue.order().strictPriority()
        && placement.priority() < QueuePlacement.HIGHEST_PRIORITY) {
      reasons.add(
          Reason.of(
                  Code.QUEUE,
                  name(placement)
                      + " has strict_priority, so all priorities above "
                      + placement.priority()
                      + " start first")
              .with("queue", placement.queue())
              .with("priority", placement.priority()));
    }
    addWakeUp(entry, standing, now, reasons);
    for (Obstacle obstacle : obstacles) {
      if (obstacle instanceof Obstacle.QuotaReached(NamespaceName namespace, String quota)) {
        reasons.add(
            Reason.of(Code.QUEUE, "namespace \"%s\" is at its %s quota".formatted(namespace, quota))
                .with("queue", queue.name())
                .with("quota", quota));
      }
    }
    if (obstacles.getFirst() instanceof Obstacle.Worker(QueueTicket ready)) {
      reasons.add(LeaseExplainer.needsWorker(ready, "it is waiting for a worker to poll"));
    }
    obstacles.stream()
        .filter(each -> each.kind() == Obstacle.Kind.QUEUE && !(each instanceof Obstacle.Key))
        .findFirst()
        .ifPresent(first ->
            reasons.add(
                Reason.of(Code.QUEUE, "it is waiting for " + ObstacleText.of(first))
                    .with("queue", placement.queue())
                    .with("since", since)));
    for (Obstacle later : obstacles.subList(1, obstacles.size())) {
      if (later instanceof Obstacle.Worker(QueueTicket ready)) {
        reasons.add(
            LeaseExplainer.needsWorker(ready, "after that, it goes to a worker that polls"));
      }
    }
  }

  /// Reports if a rate delays the end of a wait, which users expect to be exact.
  private void addWakeUp(SlotEntry entry, Standing standing, Instant now, List<Reason> reasons) {
    if (!reader.leases().isSuspended(entry)) {
      return;
    }
    Queue queue = standing.queue();
    LeaseLimits.Pace pace = reader.leases().limits(queue.name(), Quota.NONE).queueRate();
    Instant byQueue = pace == null ? now : pace.opensAt();
    TurnStore.KeyLimit limit = standing.keyLimit();
    Queue.Rate keyRate = limit == null ? null : queue.rateOf(limit.key());
    Instant byKey = limit == null || keyRate == null ? now : limit.pace(keyRate).opensAt();
    boolean isByKey = byKey.isAfter(byQueue);
    Instant until = isByKey ? byKey : byQueue;
    if (until.isAfter(now)) {
      String text =
          "its wait is over, but each wake-up counts toward the %s of queue \"%s\", which allows the next start at %s"
              .formatted(isByKey ? "key_rate" : "rate", queue.name(), until);
      reasons.add(
          Reason.of(isByKey ? Code.CONCURRENCY_KEY : Code.QUEUE, text)
              .with("queue", queue.name())
              .with("until", until));
    }
  }

  /// Names a holder of the key, in a reason of its own, because not every caller may see that job.
  private void addHolder(QueueTicket waiting, List<Reason> reasons) {
    QueueTicket ticket = BlockedKey.holderFor(waiting, reader);
    Job holder = ticket == null ? null : reader.job(ticket.job());
    if (ticket == null || holder == null) {
      return;
    }
    String name = holder.id().name();
    String text = "job \"%s\" holds the key and is %s".formatted(name, activity(ticket));
    if (awaitsEvent(ticket)) {
      text +=
          "; if this job sends that event, both wait until it times out, so set hold_key: false on job \"%s\""
              .formatted(name);
    }
    reasons.add(Reason.of(Code.CONCURRENCY_KEY, text).with(Reason.KEY_HOLDER, name));
  }

  /// Adds a reason if an execution that isn't running keeps other jobs from its key.
  void addBlockedJobs(Job job, SlotEntry entry, List<Reason> reasons) {
    QueuePlacement placement = job.spec().placement();
    QueueTicket ticket =
        placement.key() == null
            ? null
            : reader.queues().standing(placement, entry.job(), entry.due()).ticket();
    if (ticket == null
        || !QueueTicket.Stage.IDLE_HOLDERS.contains(ticket.stage())
        || !BlockedKey.blocksOthers(ticket, reader)) {
      return;
    }
    String text = "it holds " + key(ticket.placement()) + " meanwhile, which blocks other jobs";
    if (awaitsEvent(ticket)) {
      text +=
          "; if one of them sends the event, both wait until it times out, so set hold_key: false on this job";
    }
    reasons.add(
        Reason.of(Code.CONCURRENCY_KEY, text)
            .with("concurrency_key", ticket.placement().key())
            .with("queue", placement.queue()));
  }

  /// Returns the waits through which an execution keeps its key.
  private List<StoredStep> waits(QueueTicket holder) {
    StepRecords records =
        QueueTicket.Stage.LENDERS.contains(holder.stage())
            ? StepRecords.of(reader.notes(), holder.job(), holder.due())
            : null;
    return records == null ? List.of() : AwaitedWaits.of(records);
  }

  private boolean awaitsEvent(QueueTicket holder) {
    return waits(holder).stream().anyMatch(wait -> wait.kind() == StoredStep.Kind.EVENT);
  }

  /// Describes a suspended holder by its first event, or else by its first wait.
  private String suspension(QueueTicket holder) {
    return waits(holder).stream()
        .min(Comparator.comparing(wait -> wait.kind() != StoredStep.Kind.EVENT))
        .map(wait ->
            switch (wait.kind()) {
              case EVENT -> "waiting for the event " + StepNames.quoted(wait.name());
              case CHILDREN -> "waiting for its children";
              case SLEEP, STEP, FAILURE -> "sleeping until " + wait.until();
            })
        .orElse("snoozing");
  }

  private String activity(QueueTicket ticket) {
    StoredLease lease = reader.leases().lease(ticket.job(), ticket.due());
    return switch (ticket.stage()) {
      case ADMITTED, LEASED -> "running";
      case RETRY ->
          lease != null && lease.phase() == StoredLease.Phase.SUSPENDED
              ? "snoozing"
              : "waiting for a retry";
      case READY -> "waiting for a worker";
      case LENDING, LENT -> suspension(ticket);
      case AHEAD, KEY, QUEUE, TURN, SUSPENDED -> "waiting";
    };
  }

  private Reason keyReason(QueuePlacement placement, Standing standing, Instant now) {
    Queue queue = standing.queue();
    Queue.Rate rate = queue.rateOf(placement.key());
    TurnStore.KeyLimit limit = standing.keyLimit();
    Instant opens = limit == null ? now : rate == null ? limit.heldUntil() : limit.opensAt(rate);
    if (opens.isAfter(now)) {
      String cause =
          rate == null || standing.isKeyHeld(now)
              ? "a receiver or handler has throttled"
              : "has reached the key_rate of %d %s"
                  .formatted(rate.starts(), DurationText.per(rate.period()));
      return Reason.of(
              Code.CONCURRENCY_KEY,
              "it is waiting at least until %s for %s, which %s"
                  .formatted(opens, key(placement), cause))
          .with("until", opens);
    }
    String text =
        "it is waiting for other jobs "
            + (placement.key() == null ? "without a concurrency_key" : "with " + key(placement));
    if (queue.order().fair()) {
      text += ", which share one turn in the fair " + name(placement);
    }
    QueueTicket first =
        queue.takesTurns(placement.key()) && placement.key() != null
            ? reader.queues().first(queue.name(), placement.key(), QueueTicket.Stage.READY)
            : null;
    String handler =
        first == null || first.work() == null
            ? null
            : ResumableHandlers.plain(first.work().handler());
    return Reason.of(
            Code.CONCURRENCY_KEY,
            handler == null
                ? text
                : text + "; the first of them needs a worker for the handler \"" + handler + "\"")
        .with("handler", handler);
  }

  /// Adds a reason if a future execution would have to wait because its queue is paused.
  void ahead(Job job, List<Reason> reasons) {
    QueuePlacement placement = job.spec().placement();
    Queue queue = placement.queue() == null ? null : reader.queues().queue(placement.queue());
    if (queue != null && queue.paused()) {
      String text = name(placement) + " is paused, so it will wait until the queue is resumed";
      reasons.add(Reason.of(Code.QUEUE, text).with("queue", placement.queue()));
    }
  }

  /// Adds a reason that reports how long an attempt waited, if its queue has admitted it.
  void addPastWait(Job job, SlotEntry entry, List<Reason> reasons) {
    QueuePlacement placement = job.spec().placement();
    QueueTicket ticket =
        placement.waits()
            ? reader.queues().standing(placement, entry.job(), entry.due()).ticket()
            : null;
    if (ticket != null && ticket.stage() == QueueTicket.Stage.ADMITTED) {
      waited(placement, entry.attempt(), ticket.waited(entry.at()), reasons);
    }
  }

  /// Reports the longest wait among the recorded attempts.
  void addPastWait(Job job, @Nullable Execution execution, List<Reason> reasons) {
    if (execution != null) {
      execution.attempts().stream()
          .max(Comparator.comparing(Attempt::waited))
          .ifPresent(each -> waited(job.spec().placement(), each.number(), each.waited(), reasons));
    }
  }

  /// Adds a reason for a past wait. It names both the queue and the key if the job has both,
  /// because the history doesn't record which of them caused the wait.
  private static void waited(
      QueuePlacement placement, int attempt, Duration waited, List<Reason> reasons) {
    if (waited.isZero()) {
      return;
    }
    String cause =
        placement.key() == null
            ? placement.queue() == null
                ? "the job's former queue or concurrency key"
                : name(placement)
            : placement.queue() == null
                ? key(placement)
                : name(placement) + " or " + key(placement);
    Code code =
        placement.queue() == null && placement.key() != null ? Code.CONCURRENCY_KEY : Code.QUEUE;
    reasons.add(
        Reason.of(
                code,
                "attempt %d waited %s for %s"
                    .formatted(attempt, DurationText.rounded(waited), cause))
            .with("attempt", attempt)
            .with("queue", placement.queue())
            .with("concurrency_key", placement.key())
            .with("queued_ms", waited.toMillis()));
  }

  private static String name(QueuePlacement placement) {
    return "queue \"" + placement.queue() + "\"";
  }

  private static String key(QueuePlacement placement) {
    return "concurrency_key \"" + placement.key() + "\"";
  }
}
