package io.scheduleddb.outbox;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.JobHandle;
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

  private final JobHandle<R> sent;
  private final OutboxTable table;
  private final OutboxTransactions transactions;
  private final OutboxThread thread;
  private final InstantSource clock;

  OutboxJobHandle(
      JobHandle<R> sent,
      OutboxTable table,
      OutboxTransactions transactions,
      OutboxThread thread,
      InstantSource clock) {
    this.sent = sent;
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
    Duration left = timeout;
    thread.wake();
    for (long pauseMs = 5; isPending(); pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
      left = timeout.minusMillis(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
      if (left.isNegative()) {
        throw new ResultTimeoutException(id(), timeout, "still in the outbox");
      }
      pause(pauseMs);
    }
    run(connection -> table.rejection(connection, id()))
        .ifPresent(problem -> {
          throw new IllegalStateException("the job \"" + id() + "\" was rejected: " + problem);
        });
    try {
      return sent.result(left);
    } catch (ApiException e) {
      throw explained(e);
    }
  }

  @Override
  public void cancel() {
    if (isPending()) {
      run(connection -> {
        table.insert(connection, Operation.CANCEL, id(), null, clock.instant());
        return true;
      });
      thread.wake();
      return;
    }
    try {
      sent.cancel();
    } catch (ApiException e) {
      throw explained(e);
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
                + " committed, another job held its unique key, or it was deleted",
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
