package io.scheduleddb.scheduler.statemachine.queue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.scheduler.coordination.RateLimiter;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.policy.RetryRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionTransitions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Promotes waiting executions as capacity becomes available. An execution first waits for its
/// concurrency key ([KeyPromoter]), then for its queue, and is then *admitted*: it gets a start
/// time.
///
/// One command admits a bounded number of executions. If more can start, either now or when the
/// rate limit allows, the dispatcher is notified. It proposes
/// [io.scheduleddb.api.log.QueueCommand.Proceed] when it has room for them.
public final class QueuePromoter {
  /// The maximum number of executions that one command admits.
  public static final int MAX_ADMITTED = 256;

  /// The most admitted calls of a fair queue without a concurrency limit. A key that is alone gets
  /// [#MAX_ADMITTED] of them.
  private static final int MAX_SHARED = 320;

  /// A key may have this many admitted calls for each of [#MAX_SHARED] that is free.
  private static final int CALLS_PER_FREE = 4;

  /// How far ahead a rate limit assigns start times, so that an entry reaches its slot in time.
  public static final Duration AHEAD = Duration.ofMillis(500);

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
      int moved =
          free.key() == null ? 0 : new KeyPromoter(free.name(), context).promote(free.key()).size();
      if (moved > 0 || !free.name().equals(drained)) {
        drained = null;
        proceed(free.name(), 1 + moved, context.now());
      }
    }
  }

  /// Admits up to `limit` executions from the front of a queue.
  ///
  /// @param freedAt now if the current command has freed capacity, and the epoch otherwise
  void proceed(String name, int limit, Instant freedAt) {
    Queue queue = withinQuota(context.queues().settings(name));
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
          context.proceedAt(name, until);
          return;
        }
        workersPassed = true;
      }
      Instant start = start(queue);
      Instant allowed = inMillis(start).minus(AHEAD);
      if (allowed.isAfter(context.now()) || done == limit || left == 0) {
        context.proceedAt(name, allowed);
        return;
      }
      admit(waiting.getFirst(), queue, start);
      done++;
      left--;
    }
  }

  /// Gives a queue that orders its calls the rate of its namespace, if it has none. Its backlog
  /// would otherwise be admitted, and then wait for the quota in no particular order. At least one
  /// call per second is admitted, so a raised quota needs no signal.
  private Queue withinQuota(Queue queue) {
    Queue.Rate rate =
        queue.reorders() && queue.rate() == null
            ? context.quota(NamespaceName.of(queue.name())).callRate()
            : null;
    return rate == null
        ? queue
        : queue.copy(it ->
            it.rate =
                rate.gap().toSeconds() == 0 ? rate : new Queue.Rate(1, Duration.ofSeconds(1)));
  }

  /// Admitted calls start in the order of their admission, so a backlog must stay in a queue that
  /// orders it.
  private boolean hasAdmittedEnough(Queue queue) {
    int stated = statedConcurrency(queue);
    int limit = stated > 0 ? stated : reservesRoom(queue) ? MAX_SHARED : MAX_ADMITTED;
    return queues.count(queue.name(), Stage.ADMITTED, limit) == limit;
  }

  private int statedConcurrency(Queue queue) {
    int quota = context.quota(NamespaceName.of(queue.name())).concurrency();
    return quota > 0 ? quota : queue.concurrency();
  }

  private boolean reservesRoom(Queue queue) {
    return queue.order().fair()
        && statedConcurrency(queue) == 0
        && context.has(LogFeature.INDEPENDENT_KEYS);
  }

  /// Returns whether a key must leave the remaining room to other keys. A receiver that hangs would
  /// otherwise collect all of it. The key has an admitted call, whose end promotes it again.
  private boolean exceedsShare(@Nullable String key, Queue queue) {
    if (key == null || !reservesRoom(queue)) {
      return false;
    }
    int free = MAX_SHARED - queues.count(queue.name(), Stage.ADMITTED, MAX_SHARED);
    int share = CALLS_PER_FREE * free;
    return share <= MAX_ADMITTED
        && queues.count(queue.name(), key, List.of(Stage.ADMITTED), share) == share;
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
    long micros = queues.settings().nextStart(queue.name());
    return RateLimiter.hasBurst(queue.rate())
        ? new LeaseLimits.Pace(Objects.requireNonNull(queue.rate()), micros).opensAt()
        : Instant.EPOCH.plusNanos(micros * MICROS);
  }

  private boolean isFull(Queue queue) {
    int limit = queue.concurrency();
    return queue.paused()
        || (queue.reorders() && hasAdmittedEnough(queue))
        || (limit > 0 && running(queue.name(), limit) >= limit);
  }

  private int running(String queue, int limit) {
    int admitted = queues.count(queue, Stage.ADMITTED, limit);
    return admitted + context.writer().leases().count(queue, limit - admitted);
  }

  /// Returns the earliest start that the rate limit and any `Retry-After` allow.
  private Instant start(Queue queue) {
    Instant held = queues.settings().heldUntil(queue.name());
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
    KeyPromoter promoter = new KeyPromoter(queue.name(), context);
    if (endIfTooOld(job, entry, ticket, context) || !promoter.canStart(ticket)) {
      return;
    }
    if (exceedsShare(ticket.placement().key(), queue)) {
      promoter.demote(ticket);
      return;
    }
    context.executions().remove(entry);
    Queue.Rate rate = queue.rate();
    if (rate != null && RateLimiter.hasBurst(rate)) {
      queues
          .settings()
          .nextStart(
              queue.name(),
              new LeaseLimits.Pace(rate, queues.settings().nextStart(queue.name()))
                  .after(1, start));
    } else if (rate != null) {
      Duration gap =
          context.has(LogFeature.RECEIVER_THROTTLING) ? RateLimiter.gap(rate) : rate.gap();
      long micros = Duration.between(Instant.EPOCH, start).plus(gap).toNanos() / MICROS;
      queues.settings().nextStart(queue.name(), micros);
    }
    context.putTicket(ticket.at(Stage.ADMITTED));
    Instant at = inMillis(start);
    Instant least = earliest(ticket);
    Timed next = new Timed(at.isBefore(least) ? least : at);
    context.executions().restore(job, entry, entry.attempt(), next);
    promoter.started(ticket, at);
  }

  /// Ends a queued execution that has waited for longer than its job allows; returns whether it
  /// did.
  public static boolean endIfTooOld(
      Job job, SlotEntry entry, QueueTicket ticket, ApplyContext context) {
    RetryRules.StartDeadline deadline = startDeadline(job, entry, context);
    if (deadline != null && context.now().isAfter(deadline.at())) {
      remove(entry, ticket, context);
      ExecutionTransitions.end(job, entry, deadline.outcome(), deadline.reason(), context);
      return true;
    }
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
    remove(entry, ticket, context);
    Job after =
        context.has(LogFeature.MISSED_NOT_COUNTED)
            ? ExecutionTransitions.decrementCount(job, context)
            : job;
    ExecutionTransitions.end(after, entry, Outcome.MISSED, reason, context);
  }

  private static void remove(SlotEntry entry, QueueTicket ticket, ApplyContext context) {
    context.executions().remove(entry);
    context.writer().queues().remove(ticket);
    context.free(ticket.placement());
  }

  /// Returns the deadline of a queued attempt whose job expires, or null.
  static RetryRules.@Nullable StartDeadline startDeadline(
      Job job, SlotEntry entry, ApplyContext context) {
    RetryRules.StartDeadline deadline =
        RetryRules.startDeadline(job, entry, context.notes(), context.writer().leases());
    return deadline != null && expiresRetries(context) ? deadline : null;
  }

  static boolean expiresRetries(ApplyContext context) {
    return context.has(LogFeature.EXPIRING_RETRIES);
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
    Instant start = startOfAge(job, entry, ticket.asked());
    Instant ready = start.isAfter(job.createdAt()) ? start : job.createdAt();
    Duration age =
        Duration.between(start, context.writer().storageHold().judgedAt(ready, context.now()));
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
