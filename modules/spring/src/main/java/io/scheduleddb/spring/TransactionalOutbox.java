package io.scheduleddb.spring;

import io.scheduleddb.client.NewJob;
import io.scheduleddb.outbox.Outbox;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Writes to the outbox in Spring's current transaction, and wakes it after the commit. */
final class TransactionalOutbox implements SmartInitializingSingleton {
  private final Outbox outbox;
  private final JdbcTemplate jdbc;
  private final DataSourceTransactionManager localTransactions;
  private final boolean hasGlobalTransactions;

  /** One instance, so that a transaction registers it only once. */
  private final TransactionSynchronization wakeAfterCommit =
      new TransactionSynchronization() {
        @Override
        public void afterCommit() {
          outbox.wake();
        }
      };

  /**
   * Creates the wrapper.
   *
   * @param hasGlobalTransactions whether a transaction manager, such as that of JTA, may enlist
   *     connections without Spring's knowledge
   */
  TransactionalOutbox(Outbox outbox, DataSource dataSource, boolean hasGlobalTransactions) {
    this.hasGlobalTransactions = hasGlobalTransactions;
    this.localTransactions = new DataSourceTransactionManager(dataSource);
    localTransactions.setTransactionSynchronization(
        DataSourceTransactionManager.SYNCHRONIZATION_NEVER);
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
    if (connection.getAutoCommit() || !isManaged()) {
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

  /**
   * Returns whether the current transaction will commit the outbox's connection. Spring also binds
   * a connection to the transaction of another data source, but then only closes it.
   */
  private boolean isManaged() {
    if (hasGlobalTransactions) {
      return true;
    }
    DataSource target = Objects.requireNonNull(localTransactions.getDataSource());
    if (TransactionSynchronizationManager.getResource(target) instanceof ConnectionHolder holder
        && !holder.isSynchronizedWithTransaction()) {
      // A manager such as that of JPA has exposed the connection of its own transaction.
      return true;
    }
    try {
      // This only looks for the transaction, and its status needs no completion.
      localTransactions.getTransaction(
          new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_MANDATORY));
      return true;
    } catch (IllegalTransactionStateException none) {
      return false;
    }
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
