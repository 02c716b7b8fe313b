package io.scheduleddb.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;

/** Runs the outbox's own transactions, without any effect on those of the application. */
final class OutboxTransactions {
  /** Unlike {@link Connection#setTransactionIsolation}, this doesn't outlast the transaction. */
  private static final String READ_COMMITTED = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED";

  private final DataSource dataSource;

  @FunctionalInterface
  interface Work<T> {
    T run(Connection connection) throws SQLException;
  }

  /** A thread that runs no code of the application, and so has none of its transactions. */
  static final class OwnThread extends Thread {
    OwnThread(Runnable task) {
      super(task, "scheduled-db-outbox");
      setDaemon(true);
    }
  }

  OutboxTransactions(DataSource dataSource) {
    this.dataSource = dataSource;
  }

  <T> T run(Work<T> work) throws SQLException {
    try (Connection connection = dataSource.getConnection()) {
      // This comes first, because it makes a lazy proxy fetch the real connection.
      String product = connection.getMetaData().getDatabaseProductName();
      if (connection.getAutoCommit() || Thread.currentThread() instanceof OwnThread) {
        return inTransaction(connection, product, work);
      }
    }
    // A transaction-aware data source may have returned the connection of the caller's transaction.
    return onOwnThread(work);
  }

  private <T> T onOwnThread(Work<T> work) throws SQLException {
    FutureTask<T> task = new FutureTask<>(() -> run(work));
    new OwnThread(task).start();
    try {
      return task.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof SQLException cause) {
        throw cause;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (InterruptedException e) {
      task.cancel(true);
      Thread.currentThread().interrupt();
      throw new SQLException("interrupted while waiting for the outbox table", e);
    }
  }

  private static <T> T inTransaction(Connection connection, String product, Work<T> work)
      throws SQLException {
    boolean autoCommit = connection.getAutoCommit();
    if (autoCommit) {
      connection.setAutoCommit(false);
    } else {
      // The pool's own statements, such as a test query, may have begun a transaction.
      connection.commit();
    }
    try {
      begin(connection, product);
      T result = work.run(connection);
      connection.commit();
      return result;
    } finally {
      restore(connection, autoCommit);
    }
  }

  /**
   * Begins a transaction at the level READ COMMITTED. At stricter levels, its locks would block or
   * abort the application's inserts.
   */
  private static void begin(Connection connection, String product) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (product.equals("PostgreSQL")) {
        statement.execute(READ_COMMITTED);
      } else if (product.equals("MySQL") || product.equals("MariaDB")) {
        statement.execute(READ_COMMITTED);
        // The level applies to the next transaction, which must be this one even if the work fails.
        statement.execute("START TRANSACTION");
      }
    }
  }

  private static void restore(Connection connection, boolean autoCommit) {
    try {
      connection.rollback();
      connection.setAutoCommit(autoCommit);
    } catch (SQLException broken) {
      // The connection is unusable, and the failure of the work is the more informative one.
    }
  }
}
