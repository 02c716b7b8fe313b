package io.scheduleddb.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Starts or declines the leases of one polling thread, on that thread.
 *
 * <p>Leases beyond the poll's {@code max} are held: the thread starts them as slots become free,
 * and releases those that are left after {@link StartForecast#MAX_HOLD_NANOS}. They get no
 * heartbeats, which would show the server that they have started. Meanwhile, outcomes wait briefly,
 * so that they share requests.
 */
final class LeaseStarter {
  private static final int MAX_LEASES = 100;

  /**
   * How long after its poll was first sent a held lease may start. The server answers a pause or a
   * cancellation at the latest a second after it has granted such a lease, and none may start after
   * that answer.
   */
  private static final long MAX_POLL_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(750);

  /**
   * Leasing ahead stops short of more unanswered reports, because a crash repeats their jobs. Those
   * of the previous poll normally are still unanswered.
   */
  private static final int MAX_UNANSWERED_REPORTS = 2 * MAX_LEASES;

  private final WorkerSettings settings;
  private final PollSlots slots;
  private final HandlerPool pool;
  private final BooleanSupplier isClosed;
  private final StartForecast forecast = new StartForecast();
  private boolean areOutcomesDelayed;

  /** Whether the last poll has filled its slots. Only then does the next one lease ahead. */
  private boolean hasBacklog;

  /**
   * How many leases the next poll asks for beyond its slots, to get past the backlog of a hanging
   * job.
   */
  private int lookahead;

  /**
   * The size of a poll.
   *
   * @param prefetch is taken from the worker's {@link PrefetchLimit} until {@link #start} ends
   * @param rateLimits the pool's count before the poll
   */
  record Plan(int freeSlots, int max, int prefetch, long rateLimits) {}

  LeaseStarter(
      WorkerSettings settings, PollSlots slots, HandlerPool pool, BooleanSupplier isClosed) {
    this.settings = settings;
    this.slots = slots;
    this.pool = pool;
    this.isClosed = isClosed;
  }

  /** Plans the next poll, and sends the outcomes that have waited for it. */
  Plan plan(int freeSlots) {
    if (areOutcomesDelayed) {
      areOutcomesDelayed = false;
      pool.flushOutcomes();
    }
    int max = Math.min(MAX_LEASES, freeSlots + lookahead);
    PrefetchLimit limit = settings.prefetch();
    int prefetch =
        limit.isEnabled() && hasBacklog && slots.mayPrefetch() ? limit.take(wantedBeyond(max)) : 0;
    return new Plan(freeSlots, max, prefetch, pool.rateLimits());
  }

  private int wantedBeyond(int max) {
    return Math.min(
        (int) Math.min(MAX_LEASES, forecast.jobs()) - max,
        MAX_UNANSWERED_REPORTS - pool.unansweredReports());
  }

  /**
   * Returns when each lease of the planned poll has been started or declined.
   *
   * @param sentAt the {@link System#nanoTime} before the poll's first request
   */
  void start(Plan plan, long sentAt, List<JsonObject> leases) throws InterruptedException {
    long receivedAt = System.nanoTime();
    hasBacklog = leases.size() >= plan.max;
    if (leases.size() <= plan.max) {
      settings.prefetch().give(plan.prefetch);
      startNow(plan, leases, receivedAt);
      return;
    }
    Deque<JsonObject> held = new ArrayDeque<>(leases.subList(plan.max, leases.size()));
    long deadline =
        receivedAt
            + Math.min(StartForecast.MAX_HOLD_NANOS, sentAt + MAX_POLL_AGE_NANOS - receivedAt);
    BooleanSupplier isTooLate = () -> System.nanoTime() - deadline > 0;
    areOutcomesDelayed = true;
    pool.delayOutcomes(deadline);
    slots.beginHeldLeases();
    try {
      startNow(plan, leases.subList(0, plan.max), receivedAt);
      while (!held.isEmpty() && slots.takeForHeldLease(deadline - System.nanoTime())) {
        // The wait ends late if the process was suspended.
        if (isTooLate.getAsBoolean() || pool.rateLimits() != plan.rateLimits) {
          slots.give(1);
          break;
        }
        startHandler(held.remove(), receivedAt, isTooLate, /* isUrgent= */ false);
      }
    } finally {
      forecast.released(held.size());
      pool.releaseHeld(held);
      settings.prefetch().give(plan.prefetch);
      slots.endHeldLeases();
    }
  }

  private void startNow(Plan plan, List<JsonObject> leases, long receivedAt)
      throws InterruptedException {
    int free = slots.admit(plan.freeSlots, leases.size());
    lookahead = 0;
    for (JsonObject lease : leases) {
      Optional<LeaseReport> overLimit = pool.refusalOverLimit(lease);
      if (overLimit.isPresent()) {
        pool.decline(lease, overLimit.get());
        lookahead += 2;
      } else if (free == 0) {
        slots.released(lease.string("execution_id").orElse(""));
        pool.release(lease);
      } else {
        free--;
        startHandler(lease, receivedAt, () -> false, isUrgent(lease));
      }
    }
    slots.give(free);
  }

  /** A crash would fail an unreported last attempt, and a key can hold up the next job. */
  private static boolean isUrgent(JsonObject lease) {
    return lease.bool("last_attempt").orElse(false) || lease.value("concurrency_key") != null;
  }

  private void startHandler(
      JsonObject lease, long receivedAt, BooleanSupplier isTooLate, boolean isUrgent) {
    WorkHandler handler = settings.currentHandlers().get(lease.string("handler").orElse(""));
    if (isClosed.getAsBoolean() || handler == null || pool.isReportingRateLimit()) {
      pool.release(lease);
      slots.give(1);
      return;
    }
    Duration stopTimeout = handler.stopTimeout().orElse(settings.stopTimeout());
    LeaseState state = new LeaseState(lease, settings.heartbeatInterval(lease), stopTimeout);
    pool.start(lease, state, handler, isTooLate, () -> {}, () -> handlerLeft(receivedAt, isUrgent))
        .ifPresent(refusal -> {
          pool.decline(lease, refusal);
          slots.give(1);
        });
  }

  private void handlerLeft(long receivedAt, boolean isUrgent) {
    if (settings.prefetch().isEnabled()) {
      forecast.ended(receivedAt, System.nanoTime());
      if (isUrgent) {
        pool.flushOutcomes();
      }
    }
    slots.handlerLeft();
  }
}
