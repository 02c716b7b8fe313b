package io.scheduleddb.spring;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** The JDBC connection of a transaction, as another thread can act on it. */
record TransactionConnection(ConnectionHandle handle) {
  private static final Log LOG = LogFactory.getLog(TransactionConnection.class);

  /**
   * JDBC cancels only through the statement, which is unknown here. These drivers don't need it.
   */
  private static final Map<String, String> CANCEL_METHODS =
      Map.of(
          "org.postgresql.PGConnection",
          "cancelQuery",
          "org.mariadb.jdbc.Connection",
          "cancelCurrentQuery");

  /** Returns the connections that JDBC and JPA transaction managers have bound to this thread. */
  static List<TransactionConnection> bound() {
    List<TransactionConnection> connections = new ArrayList<>();
    for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
      if (resource instanceof ConnectionHolder holder && holder.getConnectionHandle() != null) {
        connections.add(new TransactionConnection(holder.getConnectionHandle()));
      }
    }
    return connections;
  }

  /** Returns the lowest isolation level among those connections. */
  static OptionalInt weakestIsolation() {
    return bound().stream().mapToInt(TransactionConnection::isolation).min();
  }

  private int isolation() {
    try {
      Connection connection = handle.getConnection();
      if (!isOpen(connection) || !isPostgreSql()) {
        return connection.getTransactionIsolation();
      }
      // The driver's own query doesn't begin the transaction, so a pooler can send it elsewhere.
      try (Statement statement = connection.createStatement();
          ResultSet row = statement.executeQuery("SHOW transaction_isolation")) {
        row.next();
        return Isolation.valueOf(row.getString(1).toUpperCase(Locale.ROOT).replace(' ', '_'))
            .value();
      }
    } catch (SQLException e) {
      throw new UncategorizedSQLException("reading the isolation level", null, e);
    }
  }

  /** Sets the level of a PostgreSQL transaction, but not that of its session. */
  void setIsolation(int level) throws SQLException {
    try (Statement statement = handle.getConnection().createStatement()) {
      statement.execute(
          "SET TRANSACTION ISOLATION LEVEL " + StepGuard.levelName(level).replace('_', ' '));
    }
  }

  /** Returns whether the database is PostgreSQL. This makes a lazy proxy connect. */
  boolean isPostgreSql() throws SQLException {
    return "PostgreSQL".equals(handle.getConnection().getMetaData().getDatabaseProductName());
  }

  boolean isConnected() {
    try {
      return isOpen(handle.getConnection());
    } catch (SQLException broken) {
      return true;
    }
  }

  /**
   * Throws if a failed statement has aborted the transaction. PostgreSQL would turn its commit into
   * a rollback, and report success.
   */
  void requireNotAborted() throws SQLException {
    Connection connection = handle.getConnection();
    if (isOpen(connection) && isPostgreSql()) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("SELECT 1");
      }
    }
  }

  /** Cancels the running statement, if there is one and the driver can. */
  void cancelStatement() {
    try {
      Connection connection = handle.getConnection();
      for (Map.Entry<String, String> method : CANCEL_METHODS.entrySet()) {
        if (isOpen(connection) && ClassUtils.isPresent(method.getKey(), null)) {
          Class<?> type = ClassUtils.forName(method.getKey(), null);
          if (connection.isWrapperFor(type)) {
            type.getMethod(method.getValue()).invoke(connection.unwrap(type));
          }
        }
      }
    } catch (SQLException | ReflectiveOperationException | RuntimeException e) {
      LOG.debug("The statement of a stopped handler was not cancelled", e);
    }
  }

  /** Ends the database session, which rolls its transaction back, and has the pool replace it. */
  void abort() {
    try {
      Connection connection = handle.getConnection();
      if (isOpen(connection)) {
        // Only an aborted connection may go back to the pool while its thread still refers to it.
        connection.abort(Runnable::run);
        evict(connection);
      }
    } catch (SQLException | RuntimeException e) {
      LOG.warn("The connection of a stopped handler could not be aborted", e);
    }
  }

  /** Provokes the error from which a pool learns that it must not lend the connection again. */
  private static void evict(Connection aborted) {
    try (aborted;
        Statement statement = aborted.createStatement()) {
      statement.execute("SELECT 1");
    } catch (SQLException expected) {
      // The connection is closed.
    }
  }

  /**
   * A lazy proxy must not connect from this thread. Only its text tells whether it has connected.
   */
  private static boolean isOpen(Connection connection) throws SQLException {
    return !connection.isClosed()
        && !(connection instanceof ConnectionProxy
            && String.valueOf(connection).startsWith("Lazy Connection proxy"));
  }
}
