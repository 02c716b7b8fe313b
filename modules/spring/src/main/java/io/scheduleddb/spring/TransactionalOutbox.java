package io.scheduleddb.spring;

import io.scheduleddb.client.NewJob;
import io.scheduleddb.outbox.Outbox;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Writes to the outbox in Spring's current transaction, and wakes it after the commit. */
final class TransactionalOutbox implements SmartInitializingSingleton {
  private final Outbox outbox;
  private final JdbcTemplate jdbc;

  /** One instance, so that a transaction registers it only once. */
  private final TransactionSynchronization wakeAfterCommit =
      new TransactionSynchronization() {
        @Override
        public void afterCommit() {
          outbox.wake();
        }
      };

  TransactionalOutbox(Outbox outbox, DataSource dataSource) {
    this.outbox = outbox;
    this.jdbc = new JdbcTemplate(dataSource);
  }

  /** Starts sending once all beans exist, which includes those that migrate the schema. */
  @Override
  public void afterSingletonsInstantiated() {
    outbox.start();
  }

  String create(NewJob job) {
    return write(connection -> outbox.create(connection, job));
  }

  void cancel(String id) {
    write(connection -> {
      outbox.cancel(connection, id);
      return id;
    });
  }

  private String write(ConnectionCallback<String> insert) {
    boolean isInTransaction = TransactionSynchronizationManager.isActualTransactionActive();
    ConnectionCallback<String> checked =
        connection -> isInTransaction ? joined(connection, insert) : committed(connection, insert);
    return String.valueOf(jdbc.execute(checked));
  }

  private String joined(Connection connection, ConnectionCallback<String> insert)
      throws SQLException {
    if (connection.getAutoCommit()) {
      throw new IllegalTransactionStateException(
          "the current transaction does not include the outbox's DataSource, so a rollback would"
              + " not remove the job");
    }
    if (!TransactionSynchronizationManager.isSynchronizationActive()) {
      throw new IllegalTransactionStateException(
          "the current transaction has already completed; use a new one (REQUIRES_NEW)");
    }
    TransactionSynchronizationManager.registerSynchronization(wakeAfterCommit);
    return String.valueOf(insert.doInConnection(connection));
  }

  private String committed(Connection connection, ConnectionCallback<String> insert)
      throws SQLException {
    String id = String.valueOf(insert.doInConnection(connection));
    // A pool without auto-commit would roll the row back when the connection is returned.
    if (!connection.getAutoCommit()) {
      connection.commit();
    }
    outbox.wake();
    return id;
  }
}
