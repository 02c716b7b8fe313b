package io.scheduleddb.spring;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;

/**
 * A transaction that an annotated method has begun, which must not outlast the method's stop.
 *
 * <p>An interrupt doesn't end a JDBC call, so the transaction's statements are cancelled. If it is
 * still open after the stop timeout, its connections are aborted, which frees their locks and their
 * places in the pool. Both happen under this object's lock, which the method's thread needs to end
 * the transaction. They thus never hit a commit, or a connection that is back in the pool.
 */
final class HandlerTransaction {
  private static final Log LOG = LogFactory.getLog(HandlerTransaction.class);
  private static final long CHECK_INTERVAL_MS = 250;
  private static final long CANCEL_INTERVAL_MS = 1000;
  private static final ThreadFactory THREADS =
      Thread.ofPlatform().name("scheduled-db-transactions").daemon().factory();
  private static final ScheduledThreadPoolExecutor TIMER =
      new ScheduledThreadPoolExecutor(1, THREADS);

  static {
    TIMER.setRemoveOnCancelPolicy(true);
    TIMER.setKeepAliveTime(10, TimeUnit.SECONDS);
    TIMER.allowCoreThreadTimeOut(true);
  }

  enum Phase {
    OPEN,
    /** The database is committing or rolling back. */
    COMPLETING,
    /** Spring is running callbacks, and still holds the connection. */
    COMPLETED,
    RELEASED
  }

  private final MethodAttempt attempt;
  private final List<TransactionConnection> connections;
  private final Duration stopTimeout;
  private final boolean isReadOnly;
  private final boolean isOwn;
  private final boolean isCleanup;
  private Phase phase = Phase.OPEN;
  private @Nullable Future<?> checks;

  HandlerTransaction(
      MethodAttempt attempt,
      TransactionExecution transaction,
      List<TransactionConnection> connections,
      Duration stopTimeout) {
    this.attempt = attempt;
    this.connections = connections;
    this.stopTimeout = stopTimeout;
    isReadOnly = transaction.isReadOnly();
    isOwn = attempt.isOf(transaction.getTransactionName());
    // The method's own transaction can begin after the stop if it had to wait for a connection.
    isCleanup = !isOwn && attempt.isStopped();
  }

  List<TransactionConnection> connections() {
    return connections;
  }

  boolean rollsBackOnStop() {
    return !isReadOnly && !isCleanup;
  }

  void requireMayCommit() {
    if (rollsBackOnStop()) {
      attempt.requireMayCommit();
    }
  }

  void committed() {
    enter(Phase.COMPLETED);
    if (isOwn && !isReadOnly) {
      attempt.markCommitted();
    }
  }

  /** Starts watching for a stop. */
  synchronized void watch() {
    if (!connections.isEmpty()) {
      checks =
          TIMER.scheduleWithFixedDelay(
              this::check, CHECK_INTERVAL_MS, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }
  }

  synchronized void enter(Phase next) {
    phase = next;
    if (next == Phase.RELEASED && checks != null) {
      checks.cancel(false);
      notifyAll();
    }
  }

  private synchronized void check() {
    if (attempt.isStopped() && checks != null && checks.cancel(false)) {
      // An unreachable database must not block the timer.
      THREADS.newThread(this::enforceStop).start();
    }
  }

  private synchronized void enforceStop() {
    long start = System.nanoTime();
    try {
      while (phase != Phase.RELEASED) {
        long leftMs = stopTimeout.minusNanos(System.nanoTime() - start).toMillis();
        if (phase == Phase.OPEN && (!isCleanup || leftMs <= 0)) {
          attempt.markRolledBack();
          connections.forEach(TransactionConnection::cancelStatement);
        }
        if (phase != Phase.COMPLETING && leftMs <= 0) {
          connections.forEach(TransactionConnection::abort);
          LOG.warn(
              "Closed the database connection of " + attempt + ", which ignored its stop signal");
          return;
        }
        wait(leftMs > 0 ? Math.min(leftMs, CANCEL_INTERVAL_MS) : CHECK_INTERVAL_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
