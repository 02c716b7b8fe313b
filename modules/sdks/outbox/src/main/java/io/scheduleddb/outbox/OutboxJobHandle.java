package io.scheduleddb.outbox;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.JobHandle;
import io.scheduleddb.client.JobOutcomeException;
import io.scheduleddb.client.Jobs;
import io.scheduleddb.client.ResultTimeoutException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The handle of a job that may still be in the table. A row is deleted only after it was sent, so
 * reading the table before the cluster can't miss the job.
 */
final class OutboxJobHandle<R extends @Nullable Object> implements JobHandle<R> {
  private static final long LONGEST_PAUSE_MS = 500;

  /** How long an event waits for its job to leave the table. */
  private static final Duration RELAY_TIMEOUT = Duration.ofSeconds(10);

  private final JobHandle<R> sent;

  /** The key of the row that creates the job, or null if the handle was made from an ID. */
  private final @Nullable String rowKey;

  private final Jobs jobs;
  private final OutboxTable table;
  private final OutboxTransactions transactions;
  private final OutboxThread thread;
  private final InstantSource clock;

  /** Tells a deleted job from one whose transaction is open, and which would still run. */
  private volatile boolean hasSeenOutcome;

  OutboxJobHandle(
      JobHandle<R> sent,
      @Nullable String rowKey,
      Jobs jobs,
      OutboxTable table,
      OutboxTransactions transactions,
      OutboxThread thread,
      InstantSource clock) {
    this.sent = sent;
    this.rowKey = rowKey;
    this.jobs = jobs;
    this.table = table;
    this.transactions = transactions;
    this.thread = thread;
    this.clock = clock;
  }

  @Override
  public String id() {
    return sent.id();
  }

  @Override
  public boolean isDuplicate() {
    return false;
  }

  @Override
  public R result(Duration timeout) {
    long start = System.nanoTime();
    awaitRelay(start, timeout);
    try {
      R result = sent.result(timeout.minusNanos(System.nanoTime() - start));
      hasSeenOutcome = true;
      return result;
    } catch (JobOutcomeException e) {
      hasSeenOutcome = true;
      throw e;
    } catch (ResultTimeoutException e) {
      throw new ResultTimeoutException(id(), timeout, e.state());
    } catch (ApiException e) {
      if (e.isNotFound()) {
        requireNotRejected();
      }
      throw explained(e);
    }
  }

  private void awaitRelay(long start, Duration timeout) {
    thread.wake();
    for (long pauseMs = 5; isPending(); pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
      Duration left = timeout.minusNanos(System.nanoTime() - start);
      if (left.isNegative()) {
        String problem = thread.failure().map(e -> ": " + e.getMessage()).orElse("");
        throw new ResultTimeoutException(id(), timeout, "still in the outbox" + problem);
      }
      pause(Math.min(pauseMs - 1, TimeUnit.MILLISECONDS.convert(left)) + 1);
    }
    if (rowKey != null) {
      requireNotRejected();
    }
  }

  @Override
  public boolean sendEvent(String name, @Nullable Object value) {
    awaitRelay(System.nanoTime(), RELAY_TIMEOUT);
    try {
      return sent.sendEvent(name, value);
    } catch (ApiException e) {
      throw explained(e);
    }
  }

  private void requireNotRejected() {
    run(connection -> table.rejection(connection, id(), rowKey))
        .ifPresent(problem -> {
          throw new IllegalStateException("the job \"" + id() + "\" was rejected: " + problem);
        });
  }

  @Override
  public void cancel() {
    if (isPending()) {
      run(connection -> {
        table.insertCancellation(connection, id(), clock.instant());
        return true;
      });
      thread.wake();
      return;
    }
    try {
      jobs.cancel(id());
    } catch (ApiException e) {
      Refusal refusal = Refusal.of(e);
      if (refusal != Refusal.FINISHED && !(refusal == Refusal.NO_SUCH_JOB && hasSeenOutcome)) {
        throw explained(e);
      }
    }
  }

  private boolean isPending() {
    return run(connection -> table.hasPending(connection, id()));
  }

  private RuntimeException explained(ApiException e) {
    return e.isNotFound()
        ? new IllegalStateException(
            "the job \""
                + id()
                + "\" is neither in the outbox nor in the cluster: its transaction has not"
                + " committed, another job held its unique key, or it was deleted, as at the"
                + " end of its retention",
            e)
        : e;
  }

  private <T> T run(OutboxTransactions.Work<T> work) {
    try {
      return transactions.run(work);
    } catch (SQLException e) {
      throw new IllegalStateException("cannot access the outbox: " + e.getMessage(), e);
    }
  }

  private static void pause(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for the outbox", e);
    }
  }

  @Override
  public String toString() {
    return sent.toString();
  }
}
