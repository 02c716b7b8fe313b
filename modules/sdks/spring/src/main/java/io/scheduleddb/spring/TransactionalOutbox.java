package io.scheduleddb.spring;

import io.scheduleddb.client.JobHandle;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Task;
import io.scheduleddb.outbox.Outbox;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Writes to the outbox in Spring's current transaction, and wakes it after the commit. */
final class TransactionalOutbox implements SmartInitializingSingleton {
  private final Outbox outbox;
  private final DataSource dataSource;
  private final OutboxLocation location;
  private final CommitTracker commits;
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
  TransactionalOutbox(
      Outbox outbox, DataSource dataSource, String table, boolean hasGlobalTransactions) {
    this.hasGlobalTransactions = hasGlobalTransactions;
    this.localTransactions = new DataSourceTransactionManager(dataSource);
    localTransactions.setTransactionSynchronization(
        DataSourceTransactionManager.SYNCHRONIZATION_NEVER);
    this.outbox = outbox;
    this.dataSource = dataSource;
    this.location = new OutboxLocation(dataSource, table);
    this.commits = new CommitTracker(Objects.requireNonNull(localTransactions.getDataSource()));
    this.jdbc = new JdbcTemplate(dataSource);
  }

  /** Has a manager report its transactions, so that no row is written to one that has ended. */
  void observe(PlatformTransactionManager manager) {
    if (manager instanceof ConfigurableTransactionManager configurable) {
      configurable.addListener(commits);
    }
  }

  /** Starts sending once all beans exist, which includes those that migrate the schema. */
  @Override
  public void afterSingletonsInstantiated() {
    location.prepare();
    outbox.start();
  }

  <P extends @Nullable Object, R extends @Nullable Object> JobHandle<R> enqueue(
      Task<P, R> task, P payload, NewJob settings) {
    return transactional(write(connection -> outbox.enqueue(connection, task, payload, settings)));
  }

  String create(NewJob job) {
    return write(connection -> outbox.create(connection, job));
  }

  String createIfAbsent(NewJob job) {
    return write(connection -> outbox.createIfAbsent(connection, job));
  }

  String replace(NewJob job) {
    return write(connection -> outbox.replace(connection, job));
  }

  void cancel(String id) {
    write(connection -> {
      outbox.cancel(connection, id);
      return id;
    });
  }

  <R extends @Nullable Object> JobHandle<R> job(Task<?, R> task, String id) {
    return transactional(outbox.job(task, id));
  }

  /** Returns a handle whose cancellation joins the current transaction. */
  private <R extends @Nullable Object> JobHandle<R> transactional(JobHandle<R> handle) {
    String id = handle.id();
    return new JobHandle<R>() {
      @Override
      public String id() {
        return id;
      }

      @Override
      public boolean isDuplicate() {
        return handle.isDuplicate();
      }

      @Override
      public R result(Duration timeout) {
        return handle.result(timeout);
      }

      @Override
      public boolean sendEvent(String name, @Nullable Object value) {
        return handle.sendEvent(name, value);
      }

      @Override
      public void cancel() {
        TransactionalOutbox.this.cancel(id);
      }

      @Override
      public String toString() {
        return handle.toString();
      }
    };
  }

  private <T> T write(ConnectionCallback<T> insert) {
    // A manager whose synchronization is turned off doesn't report its transaction as active.
    boolean isInTransaction =
        TransactionSynchronizationManager.isActualTransactionActive() || isManaged();
    if (isInTransaction && !commits.hasEnded()) {
      return Objects.requireNonNull(
          jdbc.execute((Connection connection) -> joined(connection, insert)));
    }
    try {
      return committed(insert);
    } catch (SQLException e) {
      String task = "writing to the outbox";
      RuntimeException translated = jdbc.getExceptionTranslator().translate(task, null, e);
      throw translated != null ? translated : new UncategorizedSQLException(task, null, e);
    }
  }

  private <T> T joined(Connection connection, ConnectionCallback<T> insert) throws SQLException {
    if (connection.getAutoCommit() || !(hasGlobalTransactions || isManaged())) {
      throw new IllegalTransactionStateException(
          "the current transaction does not include the outbox's DataSource, so a rollback would"
              + " not remove the job");
    }
    location.check(connection);
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.registerSynchronization(wakeAfterCommit);
    }
    return Objects.requireNonNull(insert.doInConnection(connection));
  }

  /**
   * Returns whether the current transaction will commit the outbox's connection. Spring also binds
   * a connection to the transaction of another data source, but then only closes it.
   */
  private boolean isManaged() {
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

  /** Writes a row outside a transaction, and commits nothing else with it. */
  private <T> T committed(ConnectionCallback<T> insert) throws SQLException {
    DataSource target = Objects.requireNonNull(localTransactions.getDataSource());
    if (TransactionSynchronizationManager.hasResource(target)) {
      // Using the thread's connection where possible keeps a busy pool from running out.
      Connection bound = DataSourceUtils.doGetConnection(target);
      try {
        if (bound.getAutoCommit()) {
          return committed(bound, insert);
        }
      } finally {
        DataSourceUtils.releaseConnection(bound, target);
      }
    }
    try (Connection own = withoutTransactionAwareness().getConnection()) {
      return committed(own, insert);
    }
  }

  private <T> T committed(Connection connection, ConnectionCallback<T> insert) throws SQLException {
    location.check(connection);
    T written = Objects.requireNonNull(insert.doInConnection(connection));
    // A pool without auto-commit would roll the row back when the connection is returned.
    if (!connection.getAutoCommit()) {
      connection.commit();
    }
    outbox.wake();
    return written;
  }

  private DataSource withoutTransactionAwareness() throws SQLException {
    return dataSource.isWrapperFor(TransactionAwareDataSourceProxy.class)
        ? Objects.requireNonNull(
            dataSource.unwrap(TransactionAwareDataSourceProxy.class).getTargetDataSource())
        : dataSource;
  }
}
