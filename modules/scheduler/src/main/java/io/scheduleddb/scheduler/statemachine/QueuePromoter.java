package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.coordination.RateLimiter;
import io.scheduleddb.scheduler.policy.MisfireRules;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Promotes waiting executions as capacity becomes available. An execution first waits for its
/// concurrency key, then for its queue, and is then *admitted*: it gets a start time.
///
/// One command admits a bounded number of executions. If more can start, either now or when the
/// rate limit allows, the dispatcher is notified. It proposes
/// [io.scheduleddb.api.log.QueueCommand.Proceed] when it has room for them.
public final class QueuePromoter {
  /// The maximum number of executions that one command admits.
  public static final int MAX_ADMITTED = 256;

  /// How far ahead a rate limit assigns start times, so that an entry reaches its slot in time.
  public static final Duration AHEAD = Duration.ofMillis(500);

  /// The maximum number of earlier executions with the same key that [#hasEarlierExecution] checks.
  private static final int MAX_EARLIER_CHECKED = 16;

  /// The maximum number of keys whose executions are promoted when a queue's settings change. For
  /// the remaining keys, a raised limit takes effect the next time an execution with that key ends.
  private static final int MAX_KEYS = 1_000;

  /// How long free capacity is left to a worker job that is ahead of the next call. The queue may
  /// have no idle worker for that job, so calls can't wait indefinitely.
  private static final Duration WORKER_HEAD_START = Duration.ofMillis(250);

  private static final long MICROS = 1_000;

  private final ApplyContext context;
  private final QueueStore.Writer queues;
  private int left = MAX_ADMITTED;

  /// The queue that was last found to have nothing to admit. A batch of reports frees one queue
  /// many times.
  private @Nullable String drained;

  QueuePromoter(ApplyContext context) {
    this.context = context;
    this.queues = context.writer().queues();
  }

  /// Promotes executions into the capacity that the current command has freed.
  void run() {
    var lines = context.events().freed;
    for (QueuePlacement free = lines.poll(); free != null; free = lines.poll()) {
      int moved = free.key() == null ? 0 : promote(free.name(), free.key());
      if (moved > 0 || !free.name().equals(drained)) {
        drained = null;
        proceed(free.name(), 1 + moved, context.now());
      }
    }
  }

  /// Called when a queue's settings change, which may leave room for more executions.
  static void changed(String queue, ApplyContext context) {
    QueuePromoter promoter = new QueuePromoter(context);
    String key = "";
    for (int i = 0; i < MAX_KEYS && key != null; i++) {
      key = promoter.queues.keyAfter(queue, key);
      if (key != null) {
        promoter.promote(queue, key);
      }
    }
    context.offer(queue);
    context.effects().add(new Inbox.Message.Waiting(queue, context.now()));
  }

  /// Gives the concurrency key to as many waiting executions as the key's limit allows. Returns how
  /// many received it.
  private int promote(String queue, String key) {
    int limit = settings(queue).keyConcurrency();
    int room = limit - holders(queue, key, limit);
    int moved = 0;
    while (moved < room) {
      QueueTicket next = first(queue, key);
      if (next == null || hasEarlierExecution(next, key)) {
        break;
      }
      queues.put(next.holdingKey());
      moved++;
    }
    return moved;
  }

  private @Nullable QueueTicket first(String queue, String key) {
    var waiting = queues.first(queue, key, Stage.KEY, 1);
    return waiting.isEmpty() ? null : waiting.getFirst();
  }

  private int holders(String queue, String key, int limit) {
    int holders = 0;
    for (Stage stage : Stage.values()) {
      holders += stage.hasKey() ? queues.count(queue, key, stage, limit) : 0;
    }
    return holders;
  }

  /// Returns whether another job has an execution with the same key that was due earlier and isn't
  /// queued yet. That happens after an outage, when on-time entries are processed first. An
  /// execution that waits for an earlier one of its own job is ignored, to avoid a deadlock.
  private boolean hasEarlierExecution(QueueTicket ticket, String key) {
    for (QueueTicket other :
        queues.first(ticket.placement().name(), key, Stage.AHEAD, MAX_EARLIER_CHECKED)) {
      if (!other.since().isBefore(ticket.since())) {
        return false;
      }
      if (other.job() != ticket.job() && isOldestDue(other)) {
        return true;
      }
    }
    return false;
  }

  private boolean isOldestDue(QueueTicket ticket) {
    SlotEntry oldest = context.open(ticket.job()).first();
    return oldest != null
        && oldest.due().equals(ticket.due())
        && !oldest.at().isAfter(context.now());
  }

  /// Admits up to `limit` executions from the front of a queue.
  ///
  /// @param freedAt now if the current command has freed capacity, and the epoch otherwise
  void proceed(String name, int limit, Instant freedAt) {
    Queue queue = settings(name);
    int done = 0;
    boolean workersPassed = false;
    while (!isFull(queue)) {
      var waiting = queues.first(name, Stage.QUEUE, 1);
      if (waiting.isEmpty()) {
        drained = name;
        return;
      }
      if (!workersPassed && isBehindWorkerJob(waiting.getFirst(), queue)) {
        Instant until = availableSince(queue, freedAt).plus(WORKER_HEAD_START);
        if (until.isAfter(context.now())) {
          context.offer(name);
          context.effects().add(new Inbox.Message.Waiting(name, until));
          return;
        }
        workersPassed = true;
      }
      Instant start = start(queue);
      Instant allowed = inMillis(start).minus(AHEAD);
      if (allowed.isAfter(context.now()) || done == limit || left == 0) {
        context.effects().add(new Inbox.Message.Waiting(name, allowed));
        return;
      }
      admit(waiting.getFirst(), queue, start);
      done++;
      left--;
    }
  }

  private boolean isBehindWorkerJob(QueueTicket call, Queue queue) {
    boolean limited = queue.concurrency() > 0 || queue.rate() != null;
    QueueTicket ready = limited ? context.writer().leases().firstReady(queue.name()) : null;
    return ready != null && QueueTicket.ORDER.compare(ready, call) < 0;
  }

  private Instant availableSince(Queue queue, Instant freedAt) {
    return queue.rate() == null || nextStart(queue).isBefore(freedAt) ? freedAt : nextStart(queue);
  }

  private Instant nextStart(Queue queue) {
    return Instant.EPOCH.plusNanos(queues.nextStart(queue.name()) * MICROS);
  }

  private Queue settings(String name) {
    return Objects.requireNonNullElse(queues.queue(name), Queue.unlimited(name));
  }

  private boolean isFull(Queue queue) {
    int limit = queue.concurrency();
    return queue.paused() || (limit > 0 && running(queue.name(), limit) >= limit);
  }

  private int running(String queue, int limit) {
    int admitted = queues.count(queue, Stage.ADMITTED, limit);
    return admitted + context.writer().leases().count(queue, limit - admitted);
  }

  /// Returns the earliest start that the rate limit and any `Retry-After` allow.
  private Instant start(Queue queue) {
    Instant held = queues.heldUntil(queue.name());
    Instant from = held == null || held.isBefore(context.now()) ? context.now() : held;
    if (queue.rate() == null) {
      return from;
    }
    Instant next = nextStart(queue);
    return next.isBefore(from) ? from : next;
  }

  /// Truncates to the precision of the log and the store. The rate limiter's stored state keeps
  /// microseconds, so that rounding errors don't accumulate.
  private static Instant inMillis(Instant start) {
    return start.truncatedTo(ChronoUnit.MILLIS);
  }

  private void admit(QueueTicket ticket, Queue queue, Instant start) {
    Job job = Objects.requireNonNull(context.writer().job(ticket.job()), "a turn without its job");
    SlotEntry entry = Objects.requireNonNull(context.writer().entry(ticket.job(), ticket.due()));
    if (missIfTooOld(job, entry, ticket, context)) {
      return;
    }
    context.executions().remove(entry);
    Queue.Rate rate = queue.rate();
    if (rate != null) {
      Duration gap =
          context.has(LogFeature.RECEIVER_THROTTLING) ? RateLimiter.gap(rate) : rate.gap();
      long micros = Duration.between(Instant.EPOCH, start).plus(gap).toNanos() / MICROS;
      queues.nextStart(queue.name(), micros);
    }
    queues.put(ticket.at(Stage.ADMITTED));
    Instant at = inMillis(start);
    Instant least = earliest(ticket);
    Timed next = new Timed(at.isBefore(least) ? least : at);
    context.executions().restore(job, entry, entry.attempt(), next);
  }

  /// Ends a queued execution as missed if it has exceeded `misfire_max_age`; returns whether it
  /// did.
  static boolean missIfTooOld(Job job, SlotEntry entry, QueueTicket ticket, ApplyContext context) {
    if (!isTooOld(job, entry, ticket, context)) {
      return false;
    }
    miss(
        job,
        entry,
        ticket,
        "older than misfire_max_age "
            + job.spec().policies().misfireMaxAge()
            + " after waiting for "
            + ticket.reason(),
        context);
    return true;
  }

  /// Ends a queued execution as missed.
  static void miss(
      Job job, SlotEntry entry, QueueTicket ticket, String reason, ApplyContext context) {
    context.executions().remove(entry);
    context.writer().queues().remove(ticket);
    context.free(ticket.placement());
    Job after =
        context.has(LogFeature.MISSED_NOT_COUNTED)
            ? ExecutionTransitions.decrementCount(job, context)
            : job;
    ExecutionTransitions.end(after, entry, Outcome.MISSED, reason, context);
  }

  /// Returns the earliest start time for an admitted execution. It is later than the start time of
  /// the previous entry, so that the two never have the same sort key. That previous time can be in
  /// the future if the clock was set back while the execution was queued.
  private Instant earliest(QueueTicket ticket) {
    Instant asked = context.has(LogFeature.UNIQUE_START_TIMES) ? ticket.asked() : Instant.EPOCH;
    return (asked.isAfter(context.now()) ? asked : context.now()).plusMillis(1);
  }

  /// Returns whether a queued execution has exceeded `misfire_max_age`. Executions that were due
  /// during a pause are exempt. So is a recurring job's newest execution, which has only just been
  /// queued.
  private static boolean isTooOld(
      Job job, SlotEntry entry, QueueTicket ticket, ApplyContext context) {
    Duration age = Duration.between(startOfAge(job, entry, ticket.asked()), context.now());
    return entry.isFirst()
        && entry.cause().origin() == SlotEntry.Origin.SCHEDULED
        && job.missedAt(entry.due()) == null
        && (!job.spec().schedule().recurring() || !entry.due().equals(job.nextDue()))
        && MisfireRules.isTooOld(job.spec().policies(), age)
        && context.note(entry, ExecutionNote.RESUMED) == null;
  }

  /// Returns the time from which `misfire_max_age` counts. A recurring dependent inherits its
  /// scheduled time, and isn't late because its predecessors took long.
  ///
  /// @param planned the planned start of the attempt
  static Instant startOfAge(Job job, SlotEntry entry, Instant planned) {
    return job.spec().schedule() instanceof Schedule.After after && after.recurring()
        ? planned
        : entry.due().plus(job.spec().offset());
  }
}
