package io.scheduleddb.spring;

import io.scheduleddb.client.JobHandle;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A handle whose cancellation joins the current transaction, and whose waits use the thread's
 * connection.
 */
final class TransactionalJobHandle<R extends @Nullable Object> implements JobHandle<R> {
  private final TransactionalOutbox outbox;
  private final JobHandle<R> handle;
  private final boolean hasUniqueKey;

  /** The thread of the transaction that creates the job, until that has ended. */
  private volatile @Nullable Thread writer;

  TransactionalJobHandle(TransactionalOutbox outbox, JobHandle<R> handle, boolean hasUniqueKey) {
    this.outbox = outbox;
    this.handle = handle;
    this.hasUniqueKey = hasUniqueKey;
  }

  /** Notes that the job is created by the current transaction, which is open. */
  void awaitTransaction() {
    writer = Thread.currentThread();
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public int getOrder() {
            return HIGHEST_PRECEDENCE;
          }

          @Override
          public void afterCommit() {
            writer = null;
          }

          @Override
          public void afterCompletion(int status) {
            writer = null;
          }
        });
  }

  private <T extends @Nullable Object> T afterCommit(String call, Supplier<T> action) {
    if (Thread.currentThread().equals(writer)) {
      throw new IllegalStateException(
          "the transaction that creates the %s has not committed; with the outbox, call %s after the commit"
              .formatted(handle, call));
    }
    return outbox.withIdleConnection(action);
  }

  @Override
  public String id() {
    return hasUniqueKey
        ? afterCommit("id() or NewJob.after() for a job with a unique key", handle::id)
        : handle.id();
  }

  @Override
  public boolean isDuplicate() {
    return hasUniqueKey && afterCommit("isDuplicate()", handle::isDuplicate);
  }

  @Override
  public R result(Duration timeout) {
    return this.<R>afterCommit("result()", () -> handle.result(timeout));
  }

  @Override
  public boolean sendEvent(String name, @Nullable Object value) {
    return afterCommit("sendEvent()", () -> handle.sendEvent(name, value));
  }

  @Override
  public boolean sendEvent(String name, @Nullable Object value, String id) {
    return afterCommit("sendEvent()", () -> handle.sendEvent(name, value, id));
  }

  @Override
  public void cancel() {
    outbox.cancel(handle);
  }

  @Override
  public String toString() {
    return handle.toString();
  }
}
