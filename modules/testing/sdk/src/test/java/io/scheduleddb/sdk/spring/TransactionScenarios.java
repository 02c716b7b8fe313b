package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.testkit.cluster.Await;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/// The scenarios of [HandlerTransactionsIT] in which the driver or the database matters.
abstract class TransactionScenarios extends EnqueueScenarios {
  TransactionScenarios(ScheduledDbExtension node, TestDatabase database) {
    super(node, database);
  }

  @ParameterizedTest
  @ValueSource(strings = {"transactional", "async"})
  void aStatementThatOutlastsTheLeaseIsNotCommitted(String handler) throws Exception {
    CompletableFuture<JobContext> flushing = new CompletableFuture<>();
    try (Connection other = context.getBean(DataSource.class).getConnection();
        Statement statement = other.createStatement()) {
      other.setAutoCommit(false);
      statement.execute("INSERT INTO ledger_entry VALUES ('locked')");
      submit(
          "slow",
          job(handler),
          job -> {
            ledger.add("locked");
            flushing.complete(job);
          });
      JobContext job = flushing.get();
      node.client().jobs().delete("slow");
      Await.LONG.until("the lease is lost", () -> job.stopReason().isPresent());
      other.rollback();
    }
    assertEquals(List.of(), entries());
  }

  @Test
  void aStopCancelsStatementsAndAbandonedHandlersLoseTheirConnections() throws Exception {
    HikariDataSource pool = context.getBean(HikariDataSource.class);
    Semaphore finish = new Semaphore(0);
    Runnable hang =
        () -> {
          waiting.release();
          finish.acquireUninterruptibly();
        };
    WorkHandler lock =
        job -> {
          jdbc.update("INSERT INTO ledger_entry VALUES (?)", job.jobId());
          hang.run();
        };
    CompletableFuture<String> sqlError = new CompletableFuture<>();
    submit("async", job("async").atMostOnce(), lock);
    submit("inner", job("transactional").atMostOnce(), job -> ledger.inNewTransaction(job, lock));
    submit("committed", job("transactional"), _ -> during("afterCommit", hang));
    submit(
        "sql",
        job("transactional").atMostOnce(),
        _ -> {
          waiting.release();
          String sleep =
              database == TestDatabase.MARIADB ? "SELECT sleep(600)" : "SELECT pg_sleep(600)";
          sqlError.complete(
              assertThrows(RuntimeException.class, () -> jdbc.execute(sleep))
                  .getCause()
                  .getMessage());
        });
    waiting.acquire(4);
    try {
      restartWorker();
      assertTrue(
          sqlError.get().matches("(?s).*(canceling statement|was interrupted).*"), sqlError.get());
      Await.LONG.untilEquals(
          "the connections in use", 0, () -> pool.getHikariPoolMXBean().getActiveConnections());
      assertEquals(2, jdbc.update("INSERT INTO ledger_entry VALUES ('async'), ('inner')"));
      assertEquals(JobStatus.COMPLETED, node.client().jobs().get("committed").status());
    } finally {
      finish.release(3);
    }
  }

  static int position(JobContext job) {
    return job.checkpoint(Integer.class).orElse(0);
  }

  @Test
  void checkpointsFollowSavepointsInnerTransactionsAndFailedCommits() throws Exception {
    TransactionTemplate nested =
        new TransactionTemplate(new JdbcTransactionManager(context.getBean(DataSource.class)));
    nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
    List<Integer> positions = new CopyOnWriteArrayList<>();
    submit(
        "job",
        job("plain"),
        job -> {
          nested.executeWithoutResult(_ -> {
            job.saveCheckpoint(1);
            assertThrows(
                IllegalArgumentException.class, () -> job.saveCheckpoint("x".repeat(5000)));
            nested.executeWithoutResult(savepoint -> {
              job.saveCheckpoint(2);
              savepoint.setRollbackOnly();
            });
          });
          positions.add(position(job));
          ledger.inNewTransaction(
              job,
              _ -> {
                ledger.add("unique");
                job.saveCheckpoint(3);
                ledger.inNewTransaction(job, _ -> job.saveCheckpoint(4));
              });
          positions.add(position(job));
          WorkHandler duplicate =
              _ -> {
                ledger.add("unique");
                job.saveCheckpoint(5);
              };
          assertThrows(
              DataIntegrityViolationException.class, () -> ledger.inNewTransaction(job, duplicate));
          positions.add(position(job));
        });
    awaitCompleted("job");
    assertEquals(List.of(1, 4, 4), positions);
  }
}
