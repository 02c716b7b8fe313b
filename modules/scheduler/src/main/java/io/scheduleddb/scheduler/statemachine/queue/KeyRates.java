package io.scheduleddb.scheduler.statemachine.queue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.store.TurnStore.KeyLimit;
import io.scheduleddb.scheduler.coordination.RateLimiter;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps the rate limits and holds of a queue's concurrency keys. [KeyPromoter] enforces them.
public final class KeyRates {
  /// Beyond this many recently active keys in a queue, the limit that would end first is dropped.
  static final int MAX_KEYS = 100_000;

  private static final int PAGE = 256;
  private static final long MICROS = 1_000;

  private KeyRates() {}

  static boolean isExhausted(Queue queue, String key, ApplyContext context) {
    Queue.Rate rate = queue.rateOf(key);
    if (rate != null) {
      return limit(queue, key, context).opensAt(rate).isAfter(context.now());
    }
    KeyLimit limit =
        queue.order().fair() && context.queues().state(queue.name()).limitedKeys() > 0
            ? context.turns().keyLimit(queue.name(), key)
            : null;
    return limit != null
        && applies(limit, queue, context)
        && limit.heldUntil().isAfter(context.now());
  }

  /// Returns false if the key no longer takes turns. A hold outlasts a change of the key's rate.
  private static boolean applies(KeyLimit limit, Queue queue, ApplyContext context) {
    return queue.rateOf(limit.key()) != null
        || (queue.order().fair()
            && (limit.rate() == KeyLimit.NO_RATE || context.has(LogFeature.INDEPENDENT_KEYS)));
  }

  /// Counts the start of a call or a lease.
  static void charge(Queue queue, QueueTicket ticket, Instant start, ApplyContext context) {
    String key = ticket.placement().jobKey();
    Queue.Rate rate = queue.rateOf(key);
    if (key != null && rate != null) {
      KeyLimit before = limit(queue, key, context);
      Queue.Rate charged = ticket.work() == null ? RateLimiter.withMargin(rate) : rate;
      store(
          queue,
          key,
          new LeaseLimits.Pace(charged, nextMicros(queue, before)).after(1, start),
          before.heldUntil(),
          context);
    }
  }

  static void hold(Queue queue, String key, Instant until, ApplyContext context) {
    KeyLimit before = limit(queue, key, context);
    if (until.isAfter(before.heldUntil())) {
      store(queue, key, nextMicros(queue, before), until, context);
      free(before, context);
    }
  }

  /// Begins to end the holds of all keys. [#proceed] continues that, and promotes them.
  static void resume(String queue, ApplyContext context) {
    String last = endHolds(queue, "", context);
    while (last != null && !context.has(LogFeature.BACKLOGS_TAKE_TURNS)) {
      last = endHolds(queue, last, context);
    }
  }

  /// Ends a page of holds after the key `after`. Returns its last key, or null if none is left.
  private static @Nullable String endHolds(String queue, String after, ApplyContext context) {
    List<KeyLimit> held = context.turns().heldKeys(queue, after, context.now(), PAGE);
    for (KeyLimit each : held) {
      context
          .turns()
          .put(
              new KeyLimit(
                  queue, each.key(), each.rate(), each.nextMicros(), Instant.EPOCH, context.now()));
    }
    String last = held.size() == PAGE ? held.getLast().key() : null;
    context.queues().update(queue, state -> state.withResumedKey(last));
    return last;
  }

  /// Removes up to `limit` key limits of a namespace that is being deleted, and returns how many.
  public static int purge(NamespaceName namespace, int limit, ApplyContext context) {
    List<KeyLimit> page = context.turns().keyLimits(namespace, limit);
    page.forEach(each -> remove(each, context));
    return page.size();
  }

  /// Frees some of the keys that may start again, and removes the limits that have expired.
  static void proceed(String name, ApplyContext context) {
    Queue queue = context.queues().settings(name);
    String resumed = context.queues().state(name).resumedKey();
    if (resumed != null && endHolds(name, resumed, context) != null) {
      context.proceedAt(name, context.now());
    }
    for (int done = 0; ; done++) {
      List<KeyLimit> first = context.turns().keyLimits(name, 1);
      if (first.isEmpty()) {
        return;
      }
      KeyLimit limit = first.getFirst();
      Instant checkAt = applies(limit, queue, context) ? limit.checkAt() : context.now();
      if (done == PAGE || checkAt.isAfter(context.now())) {
        context.proceedAt(name, checkAt);
        return;
      }
      if (expiry(nextMicros(queue, limit)).isAfter(context.now())) {
        store(queue, limit.key(), limit.nextMicros(), limit.heldUntil(), context);
      } else {
        remove(limit, context);
      }
      free(limit, context);
    }
  }

  private static void store(
      Queue queue, String key, long nextMicros, Instant heldUntil, ApplyContext context) {
    Queue.Rate rate = queue.rateOf(key);
    Instant checkAt =
        Stream.of(
                heldUntil,
                rate == null ? Instant.EPOCH : new LeaseLimits.Pace(rate, nextMicros).opensAt())
            .filter(context.now()::isBefore)
            .findFirst()
            .orElse(expiry(nextMicros));
    KeyLimit limit =
        new KeyLimit(queue.name(), key, KeyLimit.identify(rate), nextMicros, heldUntil, checkAt);
    context.proceedAt(queue.name(), limit.checkAt());
    if (context.turns().put(limit)
        && context.queues().update(queue.name(), state -> state.plusLimitedKeys(1)).limitedKeys()
            > MAX_KEYS) {
      KeyLimit dropped = context.turns().keyLimits(queue.name(), 1).getFirst();
      remove(dropped, context);
      free(dropped, context);
    }
  }

  private static long nextMicros(Queue queue, KeyLimit limit) {
    Queue.Rate rate = queue.rateOf(limit.key());
    return rate == null ? 0 : limit.pace(rate).nextMicros();
  }

  private static Instant expiry(long nextMicros) {
    return Instant.ofEpochMilli(Math.ceilDiv(nextMicros, MICROS));
  }

  private static KeyLimit limit(Queue queue, String key, ApplyContext context) {
    return Objects.requireNonNullElse(
        context.turns().keyLimit(queue.name(), key),
        new KeyLimit(queue.name(), key, 0, 0, Instant.EPOCH, Instant.EPOCH));
  }

  private static void remove(KeyLimit limit, ApplyContext context) {
    context.turns().remove(limit);
    context.queues().update(limit.queue(), state -> state.plusLimitedKeys(-1));
  }

  private static void free(KeyLimit limit, ApplyContext context) {
    context.free(new QueuePlacement(limit.queue(), QueuePlacement.USUAL_PRIORITY, limit.key()));
  }
}
