package io.scheduleddb.scheduler.statemachine.queue;

import io.scheduleddb.api.Sha256;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.NoteType;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.store.TurnStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.QueueTickets;
import io.scheduleddb.scheduler.step.StepRecords;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the lenders and borrowers of concurrency keys. [KeyPromoter] moves the keys between them.
///
/// A suspended execution that holds its key lends its share to one descendant at a time. Its ticket
/// is then `LENT`, and the borrower's counts toward `key_concurrency` instead.
///
/// A descendant that waits for the key has a level ahead of all priorities, and its lender's
/// identity as its turn. So it precedes the other waiters, and one index lookup finds it.
record KeyLoans(Queue queue, ApplyContext context) {

  /// Added to the level of a descendant that waits for its lender.
  private static final int LEVEL_OFFSET = 2 * QueueTicket.MIN_PRIORITY_LEVEL;

  /// Returns the level that a waiting ticket's priority gives it.
  static int priorityLevel(QueueTicket waiting) {
    return hasLender(waiting) ? waiting.level() - LEVEL_OFFSET : waiting.level();
  }

  /// Returns whether [#assign] has found a lender for a waiting ticket.
  static boolean hasLender(QueueTicket waiting) {
    return waiting.awaitsLoan();
  }

  /// Assigns a ticket at the stage `KEY` to the nearest open ancestor that holds the same key, if
  /// it has one.
  QueueTicket assign(QueueTicket waiting) {
    boolean isLimited = queue.concurrencyOf(waiting.placement().key()) > 0;
    Job job = isLimited ? context.writer().job(waiting.job()) : null;
    ParentLink link = job == null ? null : StepRecords.parentOf(context.notes(), job);
    if (link == null) {
      return waiting;
    }
    return link.lineage().reversed().stream()
        .filter(ancestor -> holdsKeyOf(waiting, ancestor))
        .findFirst()
        .map(lender ->
            waiting.ordered(waiting.level() + LEVEL_OFFSET, identify(lender.job(), lender.due())))
        .orElse(waiting);
  }

  private boolean holdsKeyOf(QueueTicket waiting, ParentLink.Ancestor ancestor) {
    QueueTicket ticket = context.writer().queues().ticket(ancestor.job(), ancestor.due());
    if (ticket != null
        && Stage.LENDERS.contains(ticket.stage())
        && ticket.isIn(waiting.placement())) {
      return true;
    }
    Job job = context.writer().job(ancestor.job());
    return job != null
        && QueueTickets.holdsKey(job.spec(), context)
        && waiting.isIn(job.spec().placement())
        && context.entry(job, ancestor.due()) != null;
  }

  /// Returns a positive number, because a turn of 0 stands for none.
  private static long identify(long job, Instant due) {
    return ByteBuffer.wrap(Sha256.of(job + "@" + due.toEpochMilli())).getLong() >>> 2 | 1;
  }

  /// Returns the tickets of a key at one of the [Stage#LENDERS], with descendants before their
  /// ancestors.
  List<QueueTicket> lenders(String key, Stage stage) {
    return context
        .writer()
        .queues()
        .first(queue.name(), key, stage, Queue.MAX_CONCURRENCY * StepLimits.MAX_DEPTH)
        .stream()
        .sorted(Comparator.comparingLong(QueueTicket::job).reversed())
        .toList();
  }

  /// Returns the next descendant that waits for a lender, by priority and then by creation, or
  /// null.
  @Nullable QueueTicket nextBorrower(QueueTicket lender) {
    long identity = identify(lender.job(), lender.due());
    int spread = queue.order().strictPriority() ? QueuePlacement.USUAL_PRIORITY : 0;
    for (int level = LEVEL_OFFSET - spread; level <= LEVEL_OFFSET + spread; level++) {
      var from = new TurnStore.Position(Stage.KEY, level, identity, 0, Instant.EPOCH);
      for (QueueTicket next : context.writer().queues().after(queue.name(), from, 1)) {
        if (next.turn() == identity && next.isIn(lender.placement())) {
          return next;
        }
      }
    }
    return null;
  }

  void lend(QueueTicket lender, QueueTicket borrower) {
    context.putTicket(lender.at(Stage.LENT));
    context.putNote(
        lender.job(),
        lender.due(),
        ExecutionNote.BORROWER,
        new NoteType.Borrower(borrower.job(), borrower.due()));
  }

  /// Returns the descendant that has the key of a `LENT` ticket, or null if it has given it up.
  @Nullable QueueTicket borrower(QueueTicket lender) {
    NoteType.Borrower note =
        context.notes().note(lender.job(), lender.due(), ExecutionNote.BORROWER);
    if (note == null) {
      return null;
    }
    QueueTicket ticket = context.writer().queues().ticket(note.job(), note.due());
    return ticket != null && (ticket.stage().hasKey() || ticket.stage() == Stage.LENT)
        ? ticket
        : null;
  }
}
