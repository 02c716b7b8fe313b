package io.scheduleddb.outbox;

import io.scheduleddb.client.NoAnswerException;
import io.scheduleddb.client.RequestOption;
import io.scheduleddb.client.ResultTimeoutException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Waits until a job has no pending row. A row is deleted only after it was sent, so reading the
 * table before the cluster can't miss the job.
 *
 * <p>The callers that wait may hold all connections of the pool. One that has lent its connection
 * therefore sends the rows itself if the relay gets none. Any other reads the table on another
 * thread, and settles for what the cluster reports while that thread waits for the pool.
 */
final class RelayWait {
  private static final long LONGEST_PAUSE_MS = 500;
  private static final long READ_MS = 250;

  /** How far a read or a request may exceed the timeout. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  private final OutboxParts parts;
  private final OutboxThread thread;
  private final String jobId;
  private final Deliveries.@Nullable Delivery delivery;
  private final Duration timeout;
  private final long start = System.nanoTime();
  private @Nullable String sendFailure;
  private boolean isForOwnRow;

  /** The rows of the job. */
  private record Rows(boolean hasPending, Optional<String> rejection) {}

  /** Starts the timeout. {@code delivery} is null if the handle was made from an ID. */
  RelayWait(
      OutboxParts parts,
      OutboxThread thread,
      String jobId,
      Deliveries.@Nullable Delivery delivery,
      Duration timeout) {
    this.parts = parts;
    this.thread = thread;
    this.jobId = jobId;
    this.delivery = delivery;
    this.timeout = timeout;
  }

  Duration left() {
    return timeout.minusNanos(System.nanoTime() - start);
  }

  /** Like {@link #await}, but ignores the job's later rows, and gives up while the relay fails. */
  Optional<String> awaitOwnRow() {
    isForOwnRow = true;
    return await();
  }

  /** Waits, and returns the problem of the handle's row, or else of the job's last rejected one. */
  Optional<String> await() {
    thread.wake();
    try {
      for (long pauseMs = 5; ; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
        Rows rows = read();
        if (!rows.hasPending()) {
          return rows.rejection();
        }
        if (mustSend() && send()) {
          pauseMs = 1;
        } else if (left().isNegative() || (isForOwnRow && thread.failure().isPresent())) {
          String problem = thread.failure().map(Exception::getMessage).orElse(sendFailure);
          throw new ResultTimeoutException(
              jobId, timeout, "still in the outbox" + (problem == null ? "" : ": " + problem));
        } else {
          pause(Math.min(pauseMs - 1, TimeUnit.MILLISECONDS.convert(left())) + 1);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for the outbox", e);
    } catch (SQLException | ExecutionException e) {
      Throwable cause = e instanceof SQLException ? e : Objects.requireNonNullElse(e.getCause(), e);
      throw new IllegalStateException("cannot access the outbox: " + cause.getMessage(), cause);
    }
  }

  private void pause(long ms) throws InterruptedException {
    if (delivery != null && delivery.sent.getCount() > 0) {
      boolean _ = delivery.sent.await(ms, TimeUnit.MILLISECONDS);
    } else {
      Thread.sleep(ms);
    }
  }

  private boolean mustSend() {
    return (parts.transactions().hasLentConnection() && parts.transactions().isContended())
        || (isForOwnRow && !thread.isAlive());
  }

  private Rows read() throws ExecutionException, InterruptedException {
    if (delivery != null && (delivery.hasGeneratedId || isForOwnRow) && delivery.receipt != null) {
      return new Rows(false, Optional.empty());
    }
    String key = delivery == null ? null : delivery.key;
    Future<Rows> read =
        parts
            .transactions()
            .start(connection ->
                (isForOwnRow && key != null
                        ? parts.table().isPending(connection, jobId, key)
                        : parts.table().hasPending(connection, jobId))
                    ? new Rows(true, Optional.empty())
                    : new Rows(false, parts.table().rejection(connection, jobId, key)));
    while (true) {
      try {
        return read.get(READ_MS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException slow) {
        if (parts.transactions().isStarved() && isSent()) {
          return new Rows(false, Optional.empty());
        }
        parts.transactions().warnIfStuck();
        if (isOverdue()) {
          throw new ResultTimeoutException(
              jobId,
              timeout,
              "in an unknown state: the outbox's database or its connection pool did not answer");
        }
      }
    }
  }

  /**
   * Returns whether the job has reached the cluster. With a chosen ID, another job may be there.
   */
  private boolean isSent() {
    if (delivery != null && (delivery.receipt != null || !delivery.hasGeneratedId)) {
      return delivery.receipt != null;
    }
    try {
      return parts
          .client()
          .jobs()
          .find(jobId, RequestOption.timeLimit(GRACE.dividedBy(2)))
          .isPresent();
    } catch (NoAnswerException outage) {
      return false;
    }
  }

  private boolean isOverdue() {
    return left().compareTo(GRACE.negated()) < 0;
  }

  /** Sends the job's rows and those before them, and returns whether that has settled any. */
  private boolean send() throws SQLException {
    long lastRow =
        parts.transactions().run(connection -> parts.table().lastPendingOf(connection, jobId));
    try {
      return !isOverdue()
          && OutboxRelay.sendUnlocked(
              parts,
              new OutboxRelay.Scope(
                  lastRow,
                  false,
                  () -> left().isNegative() ? left().plus(GRACE) : max(left(), GRACE)));
    } catch (RuntimeException temporary) {
      sendFailure = temporary.getMessage();
      return false;
    }
  }

  private static Duration max(Duration a, Duration b) {
    return a.compareTo(b) > 0 ? a : b;
  }
}
