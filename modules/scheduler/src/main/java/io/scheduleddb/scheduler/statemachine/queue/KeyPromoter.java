package io.scheduleddb.scheduler.statemachine.queue;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.QueueTickets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides which executions of a concurrency key can start next, and gives them their positions in
/// the queue.
///
/// A key promotes as many tickets as `key_concurrency` allows. If it [takes
/// turns][Queue#takesTurns], it promotes one at a time, and none while its rate limit is exhausted.
/// The front of a queue therefore has only tickets that can start, and is read without scanning the
/// keys. In a fair queue, a promoted ticket joins the back of the round.
///
/// A key without a limit promises no order, so it promotes one ticket for each handler, and a
/// handler without a worker blocks no other. These tickets share the key's turn: when one starts,
/// those behind it return to the back of the round.
public final class KeyPromoter {
  /// The maximum number of earlier executions with the same key that [#hasEarlierExecution] checks.
  private static final int MAX_EARLIER_CHECKED = 16;

  /// The most handlers that one key offers at a time. Each start moves all of their tickets.
  private static final int MAX_HANDLERS = 16;

  /// How a start has changed the other tickets of its key.
  ///
  /// @param demoted the tickets as they were before. They may have been promoted again
  public record Succession(List<QueueTicket> demoted, List<QueueTicket> promoted) {
    static final Succession NONE = new Succession(List.of(), List.of());
  }

  private final Queue queue;
  private final ApplyContext context;
  private final QueueStore.Writer queues;
  private final KeyLoans loans;

  public KeyPromoter(String queue, ApplyContext context) {
    this.queue = context.queues().settings(queue);
    this.context = context;
    this.queues = context.writer().queues();
    this.loans = new KeyLoans(this.queue, context);
  }

  /// Returns a waiting ticket as the queue's settings require it. If it isn't promoted, the caller
  /// must free its placement.
  QueueTicket place(QueueTicket waiting) {
    String jobKey = waiting.placement().jobKey();
    String key =
        jobKey == null && queue.order().fair()
            ? QueuePlacement.sharedTurn(waiting.handler())
            : jobKey;
    int level =
        queue.order().strictPriority()
            ? QueuePlacement.USUAL_PRIORITY - waiting.placement().priority()
            : 0;
    QueueTicket ticket = waiting.in(waiting.placement().withKey(key)).ordered(level, 0);
    if (ticket.stage() == Stage.KEY) {
      return loans.assign(ticket);
    }
    if (ticket.stage() == Stage.LENT) {
      return ticket;
    }
    return key != null && queue.takesTurns(key) ? ticket.at(Stage.TURN) : ticket.holdingKey();
  }

  /// Promotes what the key allows, and returns those tickets.
  List<QueueTicket> promote(String key) {
    if (queue.order().strictPriority() && !offersEachHandler(key)) {
      yieldToHigherPriority(key);
    }
    List<QueueTicket> promoted = settleLoans(key);
    promoted.addAll(queue.takesTurns(key) ? promoteOne(key, true) : promoteAll(key));
    return promoted;
  }

  /// Takes back the shares beyond a key's limit from the executions that wait to start, last first.
  /// One that must keep its share until it ends continues.
  void demoteExcess(String key) {
    int limit = queue.concurrencyOf(key);
    int excess = queues.count(queue.name(), key, Stage.HOLDING_KEY, Integer.MAX_VALUE) - limit;
    if (limit == 0 || excess <= 0) {
      return;
    }
    Stream.of(Stage.TURN, Stage.READY, Stage.QUEUE)
        .flatMap(stage -> queues.first(queue.name(), key, stage, Queue.MAX_CONCURRENCY).stream())
        .sorted(QueueTicket.KEY_ORDER.reversed())
        .filter(this::canReturnKey)
        .limit(excess)
        .toList()
        .forEach(this::demote);
  }

  /// Returns the keys that borrowers have given up, and lends the idle ones, before any other
  /// waiter can take them. Returns the tickets that this promotes.
  private List<QueueTicket> settleLoans(String key) {
    List<QueueTicket> granted = new ArrayList<>();
    if (queues.count(queue.name(), key, Stage.LENDERS, 1) == 0) {
      return granted;
    }
    for (QueueTicket lender : loans.lenders(key, Stage.LENT)) {
      SlotEntry entry = context.writer().entry(lender.job(), lender.due());
      boolean isAwake = entry != null && entry.state() == QUEUED;
      if (takeBack(lender, isAwake) && room(key) > 0) {
        if (isAwake) {
          granted.add(grant(lender));
        } else {
          context.putTicket(lender.at(Stage.LENDING));
        }
      }
    }
    if (hasBorrower(key)) {
      for (QueueTicket lender : loans.lenders(key, Stage.LENDING)) {
        QueueTicket borrower = loans.nextBorrower(lender);
        if (borrower != null) {
          loans.lend(lender, borrower);
          granted.add(grant(borrower));
        }
      }
    }
    granted.removeIf(ticket -> !ticket.isPromoted());
    return granted;
  }

  /// Returns whether a descendant waits for a lender, without reading the lenders.
  private boolean hasBorrower(String key) {
    QueueTicket first = first(key, Stage.KEY);
    return first != null && KeyLoans.hasLender(first);
  }

  /// Returns whether a loan has ended. A lender that is awake ends it if the borrower hasn't
  /// started, because that may have no worker.
  private boolean takeBack(QueueTicket lender, boolean isAwake) {
    QueueTicket borrower = loans.borrower(lender);
    if (borrower != null
        && isAwake
        && Stage.WAITING.contains(borrower.stage())
        && canReturnKey(borrower)) {
      demote(borrower);
      return true;
    }
    return borrower == null;
  }

  private QueueTicket grant(QueueTicket waiting) {
    QueueTicket holder = place(waiting.at(Stage.QUEUE));
    context.putTicket(holder);
    return holder;
  }

  /// Returns whether a promoted ticket can start, and otherwise demotes it. Until a new `key_rate`
  /// has reached the whole queue, a key can have more such tickets than the rate allows.
  public boolean canStart(QueueTicket ticket) {
    String key = ticket.placement().key();
    boolean isExhausted = key != null && KeyRates.isExhausted(queue, key, context);
    if (isExhausted) {
      demote(ticket);
    }
    return !isExhausted;
  }

  /// Called after a promoted ticket was admitted or leased.
  public Succession started(QueueTicket ticket, Instant start) {
    String key = ticket.placement().key();
    if (key == null || !queue.takesTurns(key)) {
      return Succession.NONE;
    }
    KeyRates.charge(queue, ticket, start, context);
    var _ = settleLoans(key);
    if (!offersEachHandler(key)) {
      return new Succession(List.of(), promoteOne(key, false));
    }
    // A ticket that this start has passed waits for other workers, and keeps its position.
    List<QueueTicket> behind =
        promoted(key).stream()
            .filter(other -> QueueTicket.ORDER.compare(ticket, other) < 0)
            .toList();
    behind.forEach(this::demote);
    return new Succession(behind, promoteOne(key, false));
  }

  private boolean offersEachHandler(String key) {
    return queue.concurrencyOf(key) == 0 && !QueuePlacement.isSharedTurn(key) && hasHandlerTurns();
  }

  private boolean hasHandlerTurns() {
    return context.has(LogFeature.HANDLER_TURNS);
  }

  private List<QueueTicket> promoted(String key) {
    return Stage.PROMOTED.stream()
        .flatMap(stage -> queues.first(queue.name(), key, stage, MAX_HANDLERS + 1).stream())
        .sorted(QueueTicket.KEY_ORDER)
        .toList();
  }

  private List<QueueTicket> promoteEachHandler(String key, boolean joins) {
    Map<String, QueueTicket> offered = new HashMap<>();
    for (QueueTicket ticket : promoted(key)) {
      if (offered.putIfAbsent(ticket.handler(), ticket) != null) {
        demote(ticket);
      }
    }
    List<QueueTicket> waiting =
        new ArrayList<>(queues.firstOfEachHandler(queue.name(), key, MAX_HANDLERS));
    if (waiting.size() == MAX_HANDLERS) {
      Optional.ofNullable(nextInTurn(key)).ifPresent(waiting::add);
    }
    waiting.sort(QueueTicket.KEY_ORDER);
    List<QueueTicket> promoted = new ArrayList<>();
    for (QueueTicket next : waiting) {
      QueueTicket rival = offered.get(next.handler());
      if ((rival == null
              ? offered.size() < MAX_HANDLERS
              : rival.level() > KeyLoans.priorityLevel(next))
          && (next.stage() == Stage.TURN || !hasEarlierExecution(next, key))) {
        Optional.ofNullable(rival).ifPresent(this::demote);
        promoted.add(promoteInTurn(next, joins && offered.isEmpty()));
        offered.put(next.handler(), promoted.getLast());
      }
    }
    return promoted;
  }

  private List<QueueTicket> promoteAll(String key) {
    List<QueueTicket> promoted = new ArrayList<>();
    for (int room = room(key); room > 0; room--) {
      QueueTicket next = nextForKey(key);
      if (next == null) {
        break;
      }
      promoted.add(promote(next, 0));
    }
    return promoted;
  }

  /// @param joins false if the key has just had its turn
  private List<QueueTicket> promoteOne(String key, boolean joins) {
    boolean isExhausted = KeyRates.isExhausted(queue, key, context);
    if (!isExhausted && offersEachHandler(key)) {
      return promoteEachHandler(key, joins);
    }
    int count = queues.count(queue.name(), key, Stage.PROMOTED, 2);
    if (count > 1 && (isExhausted || joins) && hasHandlerTurns()) {
      promoted(key).stream().skip(1).forEach(this::demote);
    }
    if (isExhausted) {
      last(key, Stage.PROMOTED).ifPresent(this::demote);
      return List.of();
    }
    if (count > 0) {
      return List.of();
    }
    QueueTicket next = nextInTurn(key);
    return next == null ? List.of() : List.of(promoteInTurn(next, joins));
  }

  private QueueTicket promoteInTurn(QueueTicket next, boolean joins) {
    return promote(next, queue.order().fair() ? nextTurn() - headStart(next, joins) : 0);
  }

  private QueueTicket promote(QueueTicket waiting, long turn) {
    QueueTicket placed = place(waiting.at(Stage.QUEUE));
    QueueTicket promoted = placed.holdingKey().ordered(placed.level(), turn);
    context.putTicket(promoted);
    return promoted;
  }

  /// A higher priority lets a key join the round further ahead. If that applied to each of its
  /// turns, its backlog would starve the other keys.
  private long headStart(QueueTicket ticket, boolean joins) {
    int levels = Math.max(0, ticket.placement().priority() - QueuePlacement.USUAL_PRIORITY);
    return joins && !queue.order().strictPriority()
        ? levels * TimeUnit.MICROSECONDS.convert(QueueTicket.STEP)
        : 0;
  }

  private long nextTurn() {
    long now = TimeUnit.MILLISECONDS.toMicros(context.now().toEpochMilli());
    return context
        .queues()
        .update(queue.name(), state -> state.withLastTurn(Math.max(now, state.lastTurn() + 1)))
        .lastTurn();
  }

  /// Keeps a ticket that waits behind a backlog from blocking a higher priority with the same key.
  private void yieldToHigherPriority(String key) {
    QueueTicket waiting = nextForKey(key);
    if (waiting != null) {
      last(key, List.of(Stage.TURN, Stage.READY, Stage.QUEUE))
          .filter(
              holder -> holder.level() > KeyLoans.priorityLevel(waiting) && canReturnKey(holder))
          .ifPresent(this::demote);
    }
    QueueTicket next = queue.takesTurns(key) ? nextInTurn(key) : null;
    if (next != null) {
      last(key, Stage.PROMOTED)
          .filter(promoted -> promoted.level() > KeyLoans.priorityLevel(next))
          .ifPresent(this::demote);
    }
  }

  /// Gives a ticket the turn of its key's promoted ticket, if that belongs behind it.
  void overtakePromoted(QueueTicket ticket) {
    String key = Objects.requireNonNull(ticket.placement().key());
    List<QueueTicket> later =
        (offersEachHandler(key) ? promoted(key).stream() : last(key, Stage.PROMOTED).stream())
            .filter(other -> QueueTicket.KEY_ORDER.compare(ticket, other) < 0)
            .toList();
    if (!later.isEmpty()) {
      later.forEach(this::demote);
      var _ = promote(ticket, later.getFirst().turn());
    }
  }

  /// Takes a ticket out of the round, until its key is promoted again.
  void demote(QueueTicket ticket) {
    context.putTicket(place(canReturnKey(ticket) ? ticket.at(Stage.KEY) : ticket));
  }

  /// An execution that may have started keeps its key until it ends, unless it would free the key
  /// in a backoff.
  private boolean canReturnKey(QueueTicket ticket) {
    SlotEntry entry = context.writer().entry(ticket.job(), ticket.due());
    return ticket.placement().jobKey() != null
        && !ticket.tried()
        && entry != null
        && ((entry.isFirst() && context.writer().leases().lease(ticket.job(), ticket.due()) == null)
            || QueueTickets.releasesKey(ticket, context));
  }

  private @Nullable QueueTicket nextInTurn(String key) {
    QueueTicket holder = first(key, Stage.TURN);
    QueueTicket waiting = room(key) > 0 ? nextForKey(key) : null;
    return holder == null || (waiting != null && QueueTicket.KEY_ORDER.compare(waiting, holder) < 0)
        ? waiting
        : holder;
  }

  private @Nullable QueueTicket nextForKey(String key) {
    QueueTicket next = first(key, Stage.KEY);
    return next == null || hasEarlierExecution(next, key) ? null : next;
  }

  private int room(String key) {
    int limit = queue.concurrencyOf(key);
    return limit == 0
        ? Integer.MAX_VALUE
        : limit - queues.count(queue.name(), key, Stage.HOLDING_KEY, limit);
  }

  private @Nullable QueueTicket first(String key, Stage stage) {
    List<QueueTicket> first = queues.first(queue.name(), key, stage, 1);
    return first.isEmpty() ? null : first.getFirst();
  }

  private Optional<QueueTicket> last(String key, List<Stage> stages) {
    return stages.stream()
        .flatMap(stage -> Stream.ofNullable(queues.last(queue.name(), key, stage)))
        .max(QueueTicket.KEY_ORDER);
  }

  /// Returns whether another job has an execution with the same key that was due earlier and isn't
  /// queued yet. That happens after an outage, when on-time entries are processed first. An
  /// execution that waits for another one of its own job is ignored, to avoid a deadlock.
  ///
  /// A strict priority overtakes fewer than [#MAX_EARLIER_CHECKED] lower ones. More may hide an
  /// equal one, so it waits for them. The dispatcher queues such a backlog without pacing it.
  ///
  /// A key that is released in a backoff promises no order. An earlier execution may then wait for
  /// a retry that has no share, and must not block the key meanwhile.
  private boolean hasEarlierExecution(QueueTicket ticket, String key) {
    if (QueueTickets.releasesKey(queue, key, context)) {
      return false;
    }
    List<QueueTicket> ahead =
        queues.first(ticket.placement().name(), key, Stage.AHEAD, MAX_EARLIER_CHECKED);
    boolean seesAllEarlier =
        ahead.size() < MAX_EARLIER_CHECKED || !ahead.getLast().since().isBefore(ticket.since());
    return ahead.stream()
        .takeWhile(other -> other.since().isBefore(ticket.since()))
        .filter(other -> !(seesAllEarlier && overtakes(ticket, other)))
        .anyMatch(other -> other.job() != ticket.job() && isOldestDue(other));
  }

  private boolean overtakes(QueueTicket ticket, QueueTicket other) {
    return queue.order().strictPriority()
        && ticket.placement().priority() > other.placement().priority();
  }

  private boolean isOldestDue(QueueTicket ticket) {
    SlotEntry oldest = context.open(ticket.job()).first();
    return oldest != null
        && oldest.due().equals(ticket.due())
        && !oldest.at().isAfter(context.now())
        && !(waitsForLaterExecution(oldest) && context.has(LogFeature.OUT_OF_ORDER_KEYS));
  }

  /// Returns whether the overlap policy makes a worker's execution wait for one with a later
  /// scheduled time. That one may need the key, or wait for children that do.
  private boolean waitsForLaterExecution(SlotEntry entry) {
    if (context.open(entry.job()).regular().after(entry.due()).in(QUEUED, LEASED).isEmpty()) {
      return false;
    }
    JobSpec spec = Objects.requireNonNull(context.writer().job(entry.job())).spec();
    return spec.target() instanceof Target.Worker
        && spec.schedule().recurring()
        && spec.policies().overlap() != Overlap.ALLOW
        && (spec.schedule() instanceof Schedule.After || entry.cause().overlap() == Overlap.QUEUE);
  }
}
