package io.scheduleddb.spring;

import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.outbox.OutboxStatus;
import io.scheduleddb.outbox.RejectedOperation;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the outbox's state for health checks and meters, which must answer while the connection
 * pool is empty or the database hangs. Callers share one read, so at most one thread is blocked.
 */
final class OutboxProbe {
  private final Outbox outbox;
  private @Nullable Future<Reading> current;
  private volatile @Nullable OutboxStatus latest;

  record Reading(
      OutboxStatus status, List<RejectedOperation> oldestRejected, Optional<String> failure) {}

  OutboxProbe(Outbox outbox) {
    this.outbox = outbox;
  }

  /** Waits for a reading. A read that exceeds the limit continues in the background. */
  Reading read(Duration limit) throws SQLException {
    try {
      return start().get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new SQLException(
          "the database or its connection pool did not answer within " + limit.toMillis() + " ms",
          e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException("the check was interrupted", e);
    }
  }

  /** Returns the status, the previous one if the read is slow, or empty if the last read failed. */
  Optional<OutboxStatus> status(Duration limit) {
    try {
      return Optional.of(read(limit).status());
    } catch (SQLException unavailable) {
      return Optional.ofNullable(latest);
    }
  }

  private synchronized Future<Reading> start() {
    if (current == null || current.isDone()) {
      FutureTask<Reading> task = new FutureTask<>(this::query);
      // Like the outbox's thread, this one inherits no tenant.
      Thread thread = new Thread(null, task, "scheduled-db-outbox-probe", 0, false);
      thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
      thread.setDaemon(true);
      thread.start();
      current = task;
    }
    return current;
  }

  private Reading query() throws SQLException {
    OutboxStatus status = null;
    try {
      status = outbox.status();
      return new Reading(
          status,
          status.rejected() == 0 ? List.of() : outbox.rejected(1),
          outbox.failure().map(e -> String.valueOf(e.getMessage())));
    } finally {
      latest = status;
    }
  }
}
