package io.scheduleddb.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Runs the outbox's own transactions, and restores the settings of their connections. */
final class OutboxTransactions {
  private final DataSource dataSource;

  @FunctionalInterface
  interface Work<T> {
    T run(Connection connection) throws SQLException;
  }

  OutboxTransactions(DataSource dataSource) {
    this.dataSource = dataSource;
  }

  <T> T run(Work<T> work) throws SQLException {
    try (Connection connection = dataSource.getConnection()) {
      boolean autoCommit = connection.getAutoCommit();
      connection.setAutoCommit(true);
      int isolation = connection.getTransactionIsolation();
      // At stricter levels, MySQL's gap locks would block the application's inserts.
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      connection.setAutoCommit(false);
      try {
        T result = work.run(connection);
        connection.commit();
        return result;
      } finally {
        restore(connection, autoCommit, isolation);
      }
    }
  }

  private static void restore(Connection connection, boolean autoCommit, int isolation) {
    try {
      connection.rollback();
      connection.setAutoCommit(true);
      connection.setTransactionIsolation(isolation);
      connection.setAutoCommit(autoCommit);
    } catch (SQLException broken) {
      // The connection is unusable, and the failure of the work is the more informative one.
    }
  }
}
