package io.scheduleddb.spring;

import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Begins the transactions of steps at their isolation level. Thread-safe.
 *
 * <p>A manager sets the level of the database session. Behind a pooler such as PgBouncer, the
 * transaction can then run in another session, and unrelated transactions inherit the level. On
 * PostgreSQL, a step therefore sets the level of its transaction instead. Only a transaction that
 * has begun shows whether that is possible, so the first one may be rolled back unused.
 */
final class StepIsolation {
  /** The SQL state of a level that is set after a query or inside a savepoint. */
  private static final String TOO_LATE = "25001";

  private static final String WRONG_SESSION =
      "A step's isolation level was set in another database session, probably because of transaction pooling in PgBouncer, so other transactions can inherit it; use session pooling, or begin transactions without a query or a savepoint";

  private final Consumer<String> warning;
  private volatile boolean needsSessionLevel;

  StepIsolation(Consumer<String> warning) {
    this.warning = warning;
  }

  TransactionStatus begin(PlatformTransactionManager manager, TransactionDefinition definition) {
    int level = definition.getIsolationLevel();
    if (level == TransactionDefinition.ISOLATION_DEFAULT
        || !HandlerTransactionListener.HAS_JDBC
        || !(manager instanceof ResourceTransactionManager)) {
      return manager.getTransaction(definition);
    }
    boolean usesSession = needsSessionLevel;
    var requested = new DefaultTransactionDefinition(definition);
    requested.setIsolationLevel(usesSession ? level : TransactionDefinition.ISOLATION_DEFAULT);
    TransactionStatus status = manager.getTransaction(requested);
    try {
      if (usesSession) {
        verify(level);
        return status;
      }
      if (trySet(level)) {
        return status;
      }
    } catch (Throwable e) {
      StepTransaction.rollBack(manager, status, e);
      throw e;
    }
    manager.rollback(status);
    needsSessionLevel = true;
    return begin(manager, definition);
  }

  /** Checks that the level that the manager has set applies to the current transaction. */
  private void verify(int level) {
    if (isOnPostgreSql() && TransactionConnection.weakestIsolation().orElseThrow() != level) {
      warning.accept(WRONG_SESSION);
      if (!trySet(level)) {
        throw new CannotCreateTransactionException(WRONG_SESSION);
      }
    }
  }

  /** Sets the level of the current transaction, which must be rolled back if this returns false. */
  private static boolean trySet(int level) {
    if (!isOnPostgreSql()) {
      return false;
    }
    try {
      for (TransactionConnection connection : TransactionConnection.bound()) {
        connection.setIsolation(level);
      }
    } catch (SQLException e) {
      if (TOO_LATE.equals(e.getSQLState())) {
        return false;
      }
      throw new CannotCreateTransactionException("the step's isolation level could not be set", e);
    }
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.setCurrentTransactionIsolationLevel(level);
    }
    return true;
  }

  private static boolean isOnPostgreSql() {
    List<TransactionConnection> connections = TransactionConnection.bound();
    try {
      for (TransactionConnection connection : connections) {
        if (!connection.isPostgreSql()) {
          return false;
        }
      }
    } catch (SQLException e) {
      throw new CannotCreateTransactionException("the step could not connect to its database", e);
    }
    return !connections.isEmpty();
  }
}
