package io.scheduleddb.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.outbox.Outbox;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests which transactions the outbox joins if its pool has no auto-commit.
class TransactionalOutboxTest {
  private final List<String> events = new ArrayList<>();
  private final Thread application = Thread.currentThread();
  private final DataSource pool = recording(DataSource.class);
  private final DataSource otherPool = new DelegatingDataSource(pool);

  /// Returns a JDBC object that records the application's inserts and commits.
  private <T> T recording(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "getConnection" -> recording(Connection.class);
                  case "getMetaData" -> recording(DatabaseMetaData.class);
                  case "prepareStatement" -> recording(PreparedStatement.class);
                  case "executeUpdate", "commit" ->
                      Thread.currentThread().equals(application) && events.add(method.getName())
                          ? 1
                          : 0;
                  case "getAutoCommit", "isClosed", "isReadOnly" -> false;
                  case "equals" -> System.identityHashCode(arguments[0]) == proxy.hashCode();
                  case "hashCode" -> System.identityHashCode(proxy);
                  default -> null;
                }));
  }

  private void cancel(DataSource dataSource, boolean hasGlobalTransactions) {
    Outbox outbox = Outbox.builder(ScheduledDbClient.of("http://127.0.0.1:1"), dataSource).build();
    CommitTracker commits = new CommitTracker();
    if (hasGlobalTransactions) {
      commits.observe(
          (PlatformTransactionManager)
              Proxy.newProxyInstance(
                  Outbox.class.getClassLoader(),
                  new Class<?>[] {PlatformTransactionManager.class},
                  (_, _, _) -> null));
    }
    new TransactionalOutbox(() -> outbox, dataSource, "outbox", commits, () -> false)
        .cancel("job", () -> events.add("direct"));
  }

  private static void inTransactionOf(DataSource dataSource, Runnable work) {
    new TransactionTemplate(new DataSourceTransactionManager(dataSource))
        .executeWithoutResult(status -> work.run());
  }

  @Test
  void joinsTheTransactionOfItsOwnDataSource() {
    inTransactionOf(pool, () -> cancel(pool, false));
    inTransactionOf(pool, () -> cancel(new TransactionAwareDataSourceProxy(pool), false));
    assertEquals(List.of("executeUpdate", "commit", "executeUpdate", "commit"), events);
  }

  @Test
  void takesNoSecondConnectionInAReadOnlyOrSuspendedTransaction() {
    var readOnly = new TransactionTemplate(new DataSourceTransactionManager(pool));
    readOnly.setReadOnly(true);
    readOnly.executeWithoutResult(_ -> cancel(pool, false));
    var suspending = new TransactionTemplate(new DataSourceTransactionManager(pool));
    suspending.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
    inTransactionOf(pool, () -> suspending.executeWithoutResult(_ -> cancel(pool, false)));
    assertEquals(List.of("direct", "commit", "direct", "commit"), events);
  }

  @Test
  void refusesTheTransactionOfAnotherDataSource() {
    Runnable afterOtherUse =
        () -> {
          DataSourceUtils.getConnection(pool);
          cancel(pool, false);
        };
    for (Runnable work : List.of(() -> cancel(pool, false), afterOtherUse)) {
      assertThrows(IllegalTransactionStateException.class, () -> inTransactionOf(otherPool, work));
    }
    assertEquals(List.of(), events);
  }

  @Test
  void joinsATransactionThatExposesItsConnectionAsJpaDoes() {
    inTransactionOf(
        otherPool,
        () -> {
          TransactionSynchronizationManager.bindResource(
              pool, new ConnectionHolder(recording(Connection.class)));
          try {
            cancel(pool, false);
          } finally {
            TransactionSynchronizationManager.unbindResource(pool);
          }
        });
    assertEquals(List.of("executeUpdate", "commit"), events);
  }

  @Test
  void trustsAGlobalTransactionToEnlistTheConnection() {
    inTransactionOf(otherPool, () -> cancel(pool, true));
    assertEquals(List.of("executeUpdate", "commit"), events);
  }
}
