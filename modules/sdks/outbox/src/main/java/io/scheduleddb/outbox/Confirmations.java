package io.scheduleddb.outbox;

import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.ScheduledDbClient;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Tells the cluster which rows are gone. Until then, it must remember each job's ID for its whole
 * retention, because the row could be sent again. A lost confirmation costs only that space, so
 * this class never delays the relay, and drops what it can't send. Thread-safe.
 */
final class Confirmations {
  /** Begins the key of a row whose job has a generated ID. */
  static final String PREFIX = "sdb-outbox.";

  /** The age from which the cluster may be unable to determine whether a row has run. */
  static final Duration DOUBTFUL_AGE = Duration.ofHours(22);

  private static final int SEVEN_DIGITS = (1 << 28) - 1;

  private static final int KEYS_PER_REQUEST = 1_000;
  private static final int MAX_WAITING_KEYS = 10_000;
  private static final Duration MAX_WAIT = Duration.ofSeconds(2);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(10);

  private final ScheduledDbClient client;
  private final List<String> waiting = new ArrayList<>();
  private final int writer = new SecureRandom().nextInt() & SEVEN_DIGITS;
  private final AtomicInteger sequence = new AtomicInteger(new SecureRandom().nextInt());
  private boolean isSending;
  private boolean hasFailed;

  Confirmations(ScheduledDbClient client) {
    this.client = client;
  }

  /**
   * Returns the key for a row whose job has a generated ID. It has the length of a UUID, and begins
   * with the time, so that the cluster stores consecutive keys together. By the time and the
   * writer, the cluster recognizes a confirmed row that has returned with a restored database.
   */
  String newKey(Instant now) {
    return PREFIX
        + "%011x%07x%07x"
            .formatted(
                now.toEpochMilli() & ((1L << 44) - 1),
                writer,
                sequence.getAndIncrement() & SEVEN_DIGITS);
  }

  /** Confirms rows whose deletion has been committed. */
  void add(List<OutboxRow> deleted) {
    synchronized (this) {
      deleted.stream()
          // Otherwise a substitute was sent, and a later row still relies on the ID.
          .filter(row -> !row.isCancelledLater() && row.laterReplacement() == null)
          .map(OutboxRow::key)
          .filter(key -> key.startsWith(PREFIX))
          .limit((long) MAX_WAITING_KEYS - waiting.size())
          .toList()
          .forEach(waiting::add);
      if (isSending) {
        return;
      }
      isSending = true;
    }
    sendNext();
  }

  /** Waits briefly for the confirmations, which a program that exits would otherwise lose. */
  synchronized void await() {
    long deadline = System.nanoTime() + MAX_WAIT.toNanos();
    try {
      while (isSending && !hasFailed && deadline - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void sendNext() {
    List<String> keys;
    synchronized (this) {
      List<String> first = waiting.subList(0, Math.min(KEYS_PER_REQUEST, waiting.size()));
      keys = List.copyOf(first);
      first.clear();
      isSending = !keys.isEmpty();
      notifyAll();
    }
    if (!keys.isEmpty()) {
      ApiRequest request =
          ApiRequest.post("/jobs/confirm").field("idempotency_keys", keys).repeatable();
      var _ =
          CompletableFuture.completedFuture(request)
              .thenCompose(client::sendAsync)
              .whenComplete((response, thrown) -> continueAfter(thrown));
    }
  }

  private void continueAfter(@Nullable Throwable failure) {
    synchronized (this) {
      hasFailed = failure != null;
      notifyAll();
    }
    if (failure == null) {
      sendNext();
    } else {
      OutboxRelay.LOG.log(Level.DEBUG, "Could not confirm outbox rows", failure);
      CompletableFuture.delayedExecutor(
              PAUSE_AFTER_FAILURE.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
          .execute(this::sendNext);
    }
  }
}
