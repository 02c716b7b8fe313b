package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.JobOutcomeException;
import io.scheduleddb.client.Task;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.spring.ScheduledDbAutoConfiguration;
import io.scheduleddb.spring.ScheduledDbJobs;
import io.scheduleddb.spring.TransactionalSteps;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/// Checks the isolation level of steps on PostgreSQL. PgBouncer has two sessions here, which take
/// turns.
@Timeout(120)
class StepIsolationIT {
  @RegisterExtension static final ScheduledDbExtension NODE = StarterSuite.NODE;

  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();
  private final List<String> levels = new CopyOnWriteArrayList<>();
  private volatile boolean beginsWithQuery;
  private DataSource database;
  private ImplicitStepsIT.Accounts accounts;

  private void start(String url, boolean isLazy) throws SQLException {
    // A pool's validation queries would take a session's turn.
    database = new DriverManagerDataSource(url);
    DataSource source = isLazy ? new LazyConnectionDataSourceProxy(database) : database;
    context.registerBean(DataSource.class, () -> source);
    context.registerBean(
        JdbcTransactionManager.class,
        () ->
            new JdbcTransactionManager(source) {
              @Override
              protected void prepareTransactionalConnection(
                  Connection connection, TransactionDefinition definition) {
                if (beginsWithQuery) {
                  on(connection).execute("SELECT set_config('app.tenant', 'a', true)");
                }
              }
            });
    TestPropertyValues.of("scheduled-db.url=" + NODE.url())
        .and(StarterSuite.outbox(false))
        .applyTo(context);
    context.register(ImplicitStepsIT.Accounts.class, ScheduledDbAutoConfiguration.class);
    context.refresh();
    accounts = context.getBean(ImplicitStepsIT.Accounts.class);
    levelsOfTwoSessions();
  }

  @AfterEach
  void stop() {
    context.close();
  }

  private List<String> levelsOfTwoSessions() throws SQLException {
    try (Connection first = database.getConnection();
        Connection second = database.getConnection()) {
      first.setAutoCommit(false);
      second.setAutoCommit(false);
      List<String> both = List.of(level(on(first)), level(on(second)));
      // PgBouncer closes a session whose client leaves during a transaction.
      first.commit();
      second.commit();
      return both;
    }
  }

  private static JdbcTemplate on(Connection connection) {
    return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
  }

  private static String level(JdbcTemplate jdbc) {
    return jdbc.queryForObject("SHOW transaction_isolation", String.class);
  }

  private void recordLevel() {
    levels.add(level(new JdbcTemplate(context.getBean(DataSource.class))));
  }

  private void run(WorkHandler handler) {
    accounts.define(handler);
    context.getBean(ScheduledDbJobs.class).enqueue(Task.of("run", Void.class), null).result();
  }

  private void runRepeatableReadStep() {
    var definition = new DefaultTransactionDefinition();
    definition.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
    run(job ->
        context
            .getBean(TransactionalSteps.class)
            .with(definition)
            .step(job, "read", this::recordLevel));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStepBehindPgBouncerHasItsLevelAndLeavesItInNoSession(boolean isLazy) throws Exception {
    start(TestDatabase.PGBOUNCER.jdbcUrl(), isLazy);

    runRepeatableReadStep();

    assertEquals(List.of("repeatable read"), levels);
    assertEquals(List.of("serializable", "serializable"), levelsOfTwoSessions());
  }

  @Test
  void aStepUsesTheLevelOfItsSessionIfItsTransactionBeginsWithAQuery() throws Exception {
    start(TestDatabase.url(), false);
    beginsWithQuery = true;

    runRepeatableReadStep();
    runRepeatableReadStep();

    assertEquals(List.of("repeatable read", "repeatable read"), levels);
  }

  @Test
  void aStepThatCannotGetItsLevelFailsBeforeItsWork() throws Exception {
    start(TestDatabase.PGBOUNCER.jdbcUrl(), false);
    beginsWithQuery = true;

    String failure =
        assertThrows(JobOutcomeException.class, this::runRepeatableReadStep).getMessage();

    assertTrue(failure.contains("use session pooling"), failure);
    assertEquals(List.of(), levels);
  }

  @Test
  void aServiceIsCheckedAgainstTheSessionThatRunsItsStep() throws Exception {
    start(TestDatabase.PGBOUNCER.jdbcUrl(), false);
    try (Connection other = database.getConnection()) {
      on(other).execute("SET default_transaction_isolation = 'read committed'");
      for (int step = 0; step < 8; step++) {
        callSerializableService();
        // These queries vary which session gets the next step.
        for (int query = 0; query < step; query++) {
          on(other).execute("SELECT 1");
        }
      }
    }

    assertEquals(Set.of("serializable", "rejected"), Set.copyOf(levels));
  }

  private void callSerializableService() {
    try {
      run(job -> job.step("credit", () -> accounts.serializable(this::recordLevel)));
    } catch (JobOutcomeException e) {
      assertTrue(e.getMessage().contains("at READ_COMMITTED"), e::getMessage);
      levels.add("rejected");
    }
  }
}
