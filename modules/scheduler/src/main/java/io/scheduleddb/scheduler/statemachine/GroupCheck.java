package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.HandlerKey;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StepOperation;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.LeaseStore;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Finds out when the children of a group with the default timeout were last active, and ends the
/// group if it is stuck. [StepOperations#checkGroup] begins the check, and
/// [StepOperationTransitions] passes each child to this class. An instance lasts for one command.
///
/// Only a child that waits in its queue can be inactive. Queues keep no history, so a limit or a
/// backlog in the past is inferred from the queue's pacing and from the statistics of the handler.
final class GroupCheck {
  private final StepOperation operation;
  private final ApplyContext context;
  private final Map<HandlerKey, Instant> handlers = new HashMap<>();
  private final Map<QueuePlacement, Boolean> deadlocks = new HashMap<>();
  private Instant activeAt = Instant.EPOCH;

  GroupCheck(StepOperation operation, ApplyContext context) {
    this.operation = operation;
    this.context = context;
  }

  /// @param child a child, or the job that it follows
  void visit(Job child, ParentLink link) {
    SlotEntry entry = context.open(child.number()).first();
    if (entry != null || !child.status().isFinal()) {
      QueueTicket ticket = entry != null && entry.state() == QUEUED ? context.ticket(entry) : null;
      QueueTicket.Work work = ticket == null ? null : ticket.work();
      if (ticket != null && isDeadlocked(ticket, link)) {
        activeAt = Collections.max(List.of(activeAt, ticket.asked()));
      } else if (ticket == null || isBehindOthers(ticket, link)) {
        activeAt = context.now();
      } else {
        String handler = work == null ? "" : ResumableHandlers.plain(work.handler());
        HandlerKey key = new HandlerKey(ticket.placement().name(), handler);
        Instant limitedAt = handlers.computeIfAbsent(key, _ -> limitedAt(child, key));
        activeAt = Collections.max(List.of(activeAt, ticket.asked(), limitedAt));
      }
    }
  }

  /// Returns whether a child is active now, so that the others don't matter.
  boolean isDecided() {
    return !activeAt.isBefore(context.now());
  }

  private boolean isDeadlocked(QueueTicket ticket, ParentLink link) {
    return ticket.stage() == QueueTicket.Stage.KEY
        && deadlocks.computeIfAbsent(
            ticket.placement(), _ -> KeyDeadlock.includes(ticket, link, context));
  }

  /// Returns whether a ticket waits for a key or for capacity. One that is behind a sibling, or a
  /// job with its own handler, lacks a worker just as that does.
  private boolean isBehindOthers(QueueTicket ticket, ParentLink link) {
    String queue = ticket.placement().name();
    String key = ticket.placement().key();
    boolean isReady = ticket.stage() == QueueTicket.Stage.READY;
    if (isReady ? context.queues().settings(queue).concurrency() == 0 : key == null) {
      return !isReady;
    }
    List<QueueTicket> first =
        isReady || key == null
            ? context.writer().queues().first(queue, QueueTicket.Stage.READY, 1)
            : context.writer().queues().first(queue, key, QueueTicket.Stage.READY, 1);
    return first.stream()
        .noneMatch(other -> Objects.equals(other.work(), ticket.work()) || isSibling(other, link));
  }

  private boolean isSibling(QueueTicket other, ParentLink link) {
    Job job = Objects.requireNonNull(context.writer().job(other.job()));
    ParentLink its = StepRecords.parentOf(context.notes(), job);
    return its != null && its.lineage().equals(link.lineage());
  }

  /// Returns the last time at which a pause, a limit or busy workers may have delayed a handler.
  private Instant limitedAt(Job child, HandlerKey handler) {
    Instant now = context.now();
    LeaseStore.Writer leases = context.writer().leases();
    String queue = handler.queue();
    if (leases.limits(queue, context.quota(child.id().namespace())).allowed(now) == 0
        || context.writer().writeBudget().isHeld()
        || leases.open(queue, Queue.MAX_CONCURRENCY).stream()
            .anyMatch(lease -> handler.handler().equals(lease.holder().handler()))) {
      return now;
    }
    QueueStore.Settings settings = context.writer().queues().settings();
    Instant since = now.minus(StepLimits.DEFAULT_GROUP_TIMEOUT);
    return Stream.of(
            Instant.EPOCH
                .plus(settings.nextStart(queue), ChronoUnit.MICROS)
                .truncatedTo(ChronoUnit.MILLIS),
            settings.heldUntil(queue),
            context.writer().storageHold().until(),
            context.writer().deliveryState() instanceof DeliveryState.Active active
                ? active.resumedAt()
                : null,
            context.writer().statistics().lastAttemptPeriod(child.number(), handler, since))
        .filter(Objects::nonNull)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /// Stores what this command has found.
  ///
  /// @param isComplete whether no further child has to be visited
  void finish(boolean isComplete) {
    Job job = context.writer().job(operation.key().job());
    StepRecords records = job == null ? null : context.steps(job.number(), operation.key().due());
    StoredStep stored = records == null ? null : records.step(operation.scope().group());
    if (job == null
        || records == null
        || stored == null
        || stored.group().activeAt() == null
        || !records.isOpenWait(stored)
        || GroupTimeouts.heldSince(records, context) != null) {
      return;
    }
    StoredStep group = stored.activeAt(activeAt);
    Instant stuckAt = GroupTimeouts.stuckAt(group);
    if (!isComplete) {
      records.putStep(context.notes(), group);
    } else if (stuckAt.isAfter(context.now())) {
      records.putStep(context.notes(), group.awaited(stuckAt));
      Suspensions.update(records, false, context);
    } else {
      Waits.expire(job, records, group.awaited(context.now()), context);
      Suspensions.update(records, true, context);
    }
  }
}
