package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertThrows;

import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.observation.Observation;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.spring.JobDeclarations;
import io.scheduleddb.spring.ScheduledDbJobs;
import io.scheduleddb.spring.TransactionalSteps;
import io.scheduleddb.testkit.cluster.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Runs the [LedgerApplication] on one database.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class LedgerFixture {
  final ScheduledDbExtension node;
  final TestDatabase database;
  final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
  final Semaphore waiting = new Semaphore(0);
  LedgerApplication.Ledger ledger;
  JdbcTemplate jdbc;
  ScheduledDbJobs jobs;
  TransactionalSteps transactional;

  LedgerFixture(ScheduledDbExtension node, TestDatabase database) {
    this.node = node;
    this.database = database;
  }

  @BeforeAll
  void start() throws Exception {
    HikariDataSource pool = StarterSuite.pool(database.jdbcUrl());
    TestPropertyValues.of(StarterSuite.outbox(true)).applyTo(context);
    TestPropertyValues.of(
            "scheduled-db.url=" + node.url(),
            "scheduled-db.worker.heartbeat-interval=100ms",
            "scheduled-db.worker.stop-timeout=2s",
            "scheduled-db.outbox.table=ledger_outbox",
            "scheduled-db.steps.transactional=false",
            "scheduled-db.steps.exactly-once=true",
            "scheduled-db.steps.create-table=true",
            "scheduled-db.worker.shutdown-timeout=0s")
        .applyTo(context);
    context.registerBean(HikariDataSource.class, () -> pool);
    context.register(LedgerApplication.class);
    context.refresh();
    ledger = context.getBean(LedgerApplication.Ledger.class);
    jdbc = new JdbcTemplate(pool);
    jobs = context.getBean(ScheduledDbJobs.class);
    transactional = context.getBean(TransactionalSteps.class);
    ledger.add("warm-up");
  }

  @AfterAll
  void stop() {
    context.close();
  }

  @BeforeEach
  void clear() {
    waiting.drainPermits();
    jdbc.update("DELETE FROM ledger_entry");
    context.getBean(JobDeclarations.class).synchronize();
  }

  static NewJob job(String handler) {
    return NewJob.in(Duration.ZERO).handler(handler);
  }

  void submit(String id, NewJob job, WorkHandler work) {
    ledger.define(id, work);
    StarterSuite.inView(context, () -> jobs.create(job.id(id)));
  }

  <T> T inTransaction(Supplier<T> work) {
    return new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
        .execute(_ -> work.get());
  }

  void blockUntilInterrupted() throws InterruptedException {
    waiting.release();
    new CountDownLatch(1).await();
  }

  void swallowTheInterrupt() {
    assertThrows(InterruptedException.class, this::blockUntilInterrupted);
  }

  List<String> entries() throws Exception {
    Await.LONG.untilValue(
        "the handlers have ended",
        () -> HealthProbe.of(context),
        it -> it.contains("runningHandlers=0"));
    return jdbc.queryForList("SELECT id FROM ledger_entry ORDER BY id", String.class);
  }

  void restartWorker() {
    context.stop();
    context.start();
    context.getBean(JobDeclarations.class).synchronize();
  }

  void awaitCompleted(String id) throws Exception {
    Await.LONG.untilEquals(
        "the status",
        JobStatus.COMPLETED,
        () -> {
          node.advance(Duration.ofSeconds(30));
          return node.client().jobs().get(id).status();
        });
  }

  /// Runs `action` in the current transaction's callback of this name.
  static void during(String callback, Runnable action) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void beforeCommit(boolean readOnly) {
            run("beforeCommit");
          }

          @Override
          public void beforeCompletion() {
            run("beforeCompletion");
          }

          @Override
          public void afterCommit() {
            run("afterCommit");
          }

          private void run(String name) {
            if (name.equals(callback)) {
              action.run();
            }
          }
        });
  }

  static String ending(Observation.Context observed) {
    return observed.getLowCardinalityKeyValue("outcome").getValue() + " " + observed.getError();
  }
}
