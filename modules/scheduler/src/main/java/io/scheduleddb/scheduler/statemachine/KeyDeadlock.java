package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.step.ChildResult;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.StepRecords;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/// Finds out whether a child waits for a concurrency key whose holders wait for that child's
/// parent, as when each of two executions with `hold_key` has a child that needs the other's key.
///
/// The search follows two kinds of edges: from a ticket to all holders of its key, and from a
/// suspended execution to any of its open children. An execution that will wake by itself, or that
/// a pause holds, ends the search. So does the limit on reads, and then no deadlock is assumed.
final class KeyDeadlock {
  private static final int MAX_READS = 1_000;
  private static final int MAX_PATH_LENGTH = 32;
  private static final int READS_PER_UNIT = 8;

  private final ParentLink parent;
  private final ApplyContext context;
  private final Set<QueueTicket> path = new HashSet<>();
  private int reads;
  private boolean hasReachedParent;

  private KeyDeadlock(ParentLink parent, ApplyContext context) {
    this.parent = parent;
    this.context = context;
  }

  /// Returns false for a child that only waits behind the deadlock of others, because their
  /// timeouts will free its key.
  static boolean includes(QueueTicket child, ParentLink parent, ApplyContext context) {
    KeyDeadlock search = new KeyDeadlock(parent, context);
    boolean isBlocked = search.isBlocked(child);
    context.events().workUnits -= search.reads / READS_PER_UNIT;
    return isBlocked && search.hasReachedParent;
  }

  private boolean isBlocked(QueueTicket ticket) {
    if (++reads > MAX_READS || path.size() >= MAX_PATH_LENGTH) {
      return false;
    }
    if (!path.add(ticket)) {
      return true;
    }
    boolean isBlocked =
        switch (ticket.stage()) {
          case KEY -> areHoldersBlocked(ticket);
          case SUSPENDED, LENDING, LENT -> awaitsBlockedChild(ticket);
          case AHEAD, QUEUE, ADMITTED, RETRY, READY, LEASED, TURN -> false;
        };
    path.remove(ticket);
    hasReachedParent |=
        isBlocked && ticket.job() == parent.job() && ticket.due().equals(parent.due());
    return isBlocked;
  }

  private boolean areHoldersBlocked(QueueTicket waiting) {
    QueueStore.Writer tickets = context.writer().queues();
    String queue = waiting.placement().name();
    String key = waiting.placement().key();
    if (key == null) {
      return false;
    }
    List<QueueTicket> lenders = tickets.first(queue, key, Stage.LENDING, MAX_READS - reads + 1);
    return !lenders.isEmpty()
        && tickets.count(queue, key, Stage.HOLDING_KEY, lenders.size() + 1) == lenders.size()
        && lenders.stream().allMatch(this::isBlocked);
  }

  private boolean awaitsBlockedChild(QueueTicket suspended) {
    StepRecords records = context.steps(suspended.job(), suspended.due());
    if (records == null
        || records.state().snoozedUntil != null
        || GroupTimeouts.heldSince(records, context) != null) {
      return false;
    }
    List<StoredStep> waits = records.openWaits();
    reads += waits.size();
    return waits.stream().allMatch(wait -> wait.group().activeAt() != null)
        && waits.stream().anyMatch(group -> hasBlockedChild(records, group));
  }

  private boolean hasBlockedChild(StepRecords records, StoredStep group) {
    Iterator<ChildResult> children =
        records.children(group).after("", Math.max(0, MAX_READS - reads)).iterator();
    while (children.hasNext() && ++reads <= MAX_READS) {
      ChildResult child = children.next();
      Job own = child.outcome() == null ? context.writer().job(child.id()) : null;
      Job job = own == null ? null : FollowerOutcomes.working(own, context);
      QueueTicket ticket =
          job != null && job.spec().schedule() instanceof Schedule.Once once
              ? context.writer().queues().ticket(job.number(), once.due())
              : null;
      if (ticket != null && isBlocked(ticket)) {
        return true;
      }
    }
    return false;
  }
}
