package io.scheduleddb.spring;

import io.scheduleddb.spring.HandlerTransaction.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Follows the transactions that annotated methods begin with one transaction manager. Spring calls
 * {@link #beforeCommit} after all synchronizations and {@code BEFORE_COMMIT} event listeners, so it
 * also sees a stop that arrives while they run.
 */
final class HandlerTransactionListener implements TransactionExecutionListener {
  static final boolean HAS_JDBC =
      ClassUtils.isPresent(
          "org.springframework.jdbc.datasource.ConnectionHolder",
          HandlerTransactionListener.class.getClassLoader());

  private final PlatformTransactionManager manager;
  private final Supplier<Duration> stopTimeout;

  HandlerTransactionListener(PlatformTransactionManager manager, Supplier<Duration> stopTimeout) {
    this.manager = manager;
    this.stopTimeout = stopTimeout;
  }

  @Override
  public void afterBegin(TransactionExecution execution, @Nullable Throwable failure) {
    MethodAttempt attempt = MethodAttempt.current();
    if (attempt == null || failure != null || !execution.isNewTransaction()) {
      return;
    }
    List<TransactionConnection> connections = new ArrayList<>();
    if (HAS_JDBC) {
      connections.addAll(TransactionConnection.bound());
      attempt.transactions().values().forEach(outer -> connections.removeAll(outer.connections()));
    }
    var transaction = new HandlerTransaction(attempt, execution, connections, stopTimeout.get());
    attempt.transactions().put(execution, transaction);
    transaction.watch();
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.registerSynchronization(
          new FirstCallback(transaction, execution, !hasOwnSession()));
    }
  }

  /** Returns whether the manager is one like JPA's, whose session outlasts the synchronizations. */
  private boolean hasOwnSession() {
    return manager instanceof ResourceTransactionManager local
        && !(local.getResourceFactory() instanceof DataSource);
  }

  @Override
  public void beforeCommit(TransactionExecution execution) {
    find(execution)
        .ifPresent(transaction -> {
          try {
            transaction.requireMayCommit();
            if (hasOwnSession()) {
              flush(transaction, execution);
            }
          } finally {
            transaction.enter(Phase.COMPLETING);
          }
          transaction.requireMayCommit();
        });
  }

  /** JPA would run its statements within the commit, where a stop could no longer prevent it. */
  private static void flush(HandlerTransaction transaction, TransactionExecution execution) {
    if (transaction.rollsBackOnStop()
        && execution instanceof TransactionStatus status
        && !status.isRollbackOnly()) {
      status.flush();
    }
  }

  @Override
  public void beforeRollback(TransactionExecution execution) {
    find(execution).ifPresent(transaction -> transaction.enter(Phase.COMPLETING));
  }

  @Override
  public void afterCommit(TransactionExecution execution, @Nullable Throwable failure) {
    if (failure == null) {
      // A manager can have its synchronizations turned off.
      find(execution).ifPresent(HandlerTransaction::committed);
    }
    release(execution);
  }

  @Override
  public void afterRollback(TransactionExecution execution, @Nullable Throwable failure) {
    release(execution);
  }

  private static void release(TransactionExecution execution) {
    Optional.ofNullable(MethodAttempt.current())
        .map(attempt -> attempt.transactions().remove(execution))
        .ifPresent(transaction -> transaction.enter(Phase.RELEASED));
  }

  private static Optional<HandlerTransaction> find(TransactionExecution execution) {
    return Optional.ofNullable(MethodAttempt.current())
        .map(attempt -> attempt.transactions().get(execution));
  }

  /** Runs before the application's callbacks, which can hang or throw. */
  private record FirstCallback(
      HandlerTransaction transaction, TransactionExecution execution, boolean flushes)
      implements TransactionSynchronization {
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public void beforeCommit(boolean readOnly) {
      transaction.requireMayCommit();
      if (flushes) {
        HandlerTransactionListener.flush(transaction, execution);
      }
    }

    @Override
    public void afterCommit() {
      transaction.committed();
    }

    @Override
    public void afterCompletion(int status) {
      transaction.enter(Phase.COMPLETED);
    }
  }
}
