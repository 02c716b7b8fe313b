package io.scheduleddb.scheduler.statemachine.core;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.LogFeature;
import java.util.Objects;

/// Keeps an execution's [QueueTicket] current while the execution isn't queued.
public final class QueueTickets {
  private QueueTickets() {}

  /// Stores a ticket when the entry for a first attempt is stored. Once that entry is due, the
  /// ticket makes later executions with the same concurrency key wait for it.
  ///
  /// @param tried see [QueueTicket]; if true, a ticket is stored even without a key
  public static void expect(Job job, SlotEntry entry, boolean tried, ApplyContext context) {
    boolean first = entry.isFirst() && entry.cause().origin() == Origin.SCHEDULED;
    boolean keepsMark =
        job.spec().placement().waits() || context.has(LogFeature.TRIED_WITHOUT_QUEUE);
    boolean counts = job.spec().placement().key() != null || (tried && keepsMark);
    if (counts && first && context.ticket(entry) == null) {
      context.putTicket(QueueTicket.ahead(entry, job.spec().placement(), entry.at(), tried));
    }
  }

  /// Discards the ticket of an execution that the current command has withdrawn, if `entry` has the
  /// same due time. [QueueTicketTransitions#removeEndedTickets] would take the ticket for the new
  /// execution's own, and the queue could then admit that execution while its call is in flight.
  static void opened(Job job, SlotEntry entry, ApplyContext context) {
    boolean reusesDue =
        context.has(LogFeature.FRESH_TICKETS)
            && context.events().removed.stream()
                .anyMatch(gone -> gone.job() == entry.job() && gone.due().equals(entry.due()));
    QueueTicket stale = reusesDue ? context.ticket(entry) : null;
    if (stale != null) {
      context.writer().queues().remove(stale);
      context.free(stale.placement());
      expect(job, entry, stale.tried(), context);
    }
  }

  /// Called between attempts. The execution keeps a limited concurrency key, so that later
  /// executions with that key can't overtake it, unless its queue [releases keys][#releasesKey]. It
  /// frees its share of the queue's concurrency.
  public static void suspendForRetry(SlotEntry entry, ApplyContext context) {
    QueueTicket ticket = context.ticket(entry);
    if (ticket != null) {
      if (context.queues().keyConcurrency(ticket.placement()) == 0
          || releasesKey(ticket, context)) {
        context.writer().queues().remove(ticket);
      } else {
        context.putTicket(ticket.at(Stage.RETRY));
      }
      context.free(ticket.placement());
    }
  }

  /// Returns whether an execution frees its concurrency key whenever it is delayed.
  public static boolean releasesKey(QueueTicket ticket, ApplyContext context) {
    String key = ticket.placement().jobKey();
    return key != null
        && releasesKey(context.queues().settings(ticket.placement().name()), key, context)
        && !Objects.requireNonNull(context.writer().job(ticket.job())).spec().policies().holdsKey();
  }

  /// Returns whether the limit of a key decides if delayed executions hold it.
  public static boolean hasExclusiveKeys(ApplyContext context) {
    return context.has(LogFeature.EXCLUSIVE_KEYS);
  }

  /// Returns [Queue#releasesKey] under the format of the log entry.
  public static boolean releasesKey(Queue queue, String key, ApplyContext context) {
    return hasExclusiveKeys(context)
        ? queue.releasesKey(key)
        : queue.keyBackoff() == Queue.KeyBackoff.RELEASE;
  }

  /// Frees the key of a ticket at the stage `RETRY`, if [#releasesKey] holds for it. An attempt
  /// that has begun keeps its age, like one that sleeps.
  public static void releaseKey(QueueTicket ticket, ApplyContext context) {
    SlotEntry entry = context.writer().entry(ticket.job(), ticket.due());
    if (entry == null || !releasesKey(ticket, context)) {
      return;
    }
    if (entry.state() == LEASED || (entry.isFirst() && entry.state() != HELD)) {
      context.putTicket(ticket.at(Stage.SUSPENDED));
    } else {
      context.writer().queues().remove(ticket);
    }
    context.free(ticket.placement());
  }

  /// Returns whether the executions of a job keep their concurrency key while they are suspended.
  public static boolean holdsKey(JobSpec spec, ApplyContext context) {
    Boolean chosen = spec.policies().holdKey();
    String key = spec.placement().jobKey();
    return chosen != null
        ? chosen
        : key != null
            && hasExclusiveKeys(context)
            && context.queues().settings(spec.placement().name()).isExclusive(key);
  }

  /// Returns whether an execution has a limited concurrency key, and keeps it while it is
  /// suspended.
  public static boolean holdsKey(Job job, QueueTicket ticket, ApplyContext context) {
    return holdsKey(job.spec(), context) && hasLimitedKey(ticket, context);
  }

  /// Frees the key of a suspended execution if a change to its job or its queue has ended the rule
  /// under which it kept the key.
  public static void releaseHeldKey(Job job, QueueTicket ticket, ApplyContext context) {
    if (ticket.stage() == Stage.LENDING
        && hasExclusiveKeys(context)
        && !holdsKey(job, ticket, context)) {
      context.putTicket(ticket.at(Stage.SUSPENDED));
      context.free(ticket.placement());
    }
  }

  /// Returns whether an execution has a concurrency key for which others must wait.
  public static boolean hasLimitedKey(QueueTicket ticket, ApplyContext context) {
    return ticket.stage().hasKey() && context.queues().keyConcurrency(ticket.placement()) > 0;
  }

  /// Passes the queue position of a replaced execution to its replacement. Otherwise, a job whose
  /// executions keep replacing each other would never reach the front.
  public static void inherit(SlotEntry from, SlotEntry to, ApplyContext context) {
    QueueTicket ticket = from.state() == QUEUED ? context.ticket(from) : null;
    if (ticket != null) {
      context.putTicket(QueueTicket.ahead(to, ticket.placement(), ticket.since(), false));
    }
  }
}
