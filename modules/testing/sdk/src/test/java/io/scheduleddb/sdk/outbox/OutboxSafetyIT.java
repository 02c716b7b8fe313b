package io.scheduleddb.sdk.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.junit.ReceivedCall;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.outbox.OutboxStatus;
import io.scheduleddb.outbox.RejectedOperation;
import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.testkit.cluster.Await;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/// Tests that the outbox neither loses operations nor affects the application's connections.
class OutboxSafetyIT extends OutboxTestBase {
  @Test
  void aFailureEndsBeforeItsBacklogHasBeenSent() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    for (int i = 0; i <= 100; i++) {
      outbox.create(connection, job(HOUR));
    }
    connection.commit();
    jdbc.execute(
        """
        CREATE OR REPLACE FUNCTION stall() RETURNS trigger LANGUAGE plpgsql
          AS 'BEGIN PERFORM pg_advisory_xact_lock(OLD.id); RETURN OLD; END';
        CREATE TRIGGER stall BEFORE DELETE ON scheduled_db_outbox FOR EACH ROW EXECUTE FUNCTION stall();
        ALTER TABLE scheduled_db_outbox RENAME TO away
        """);
    try (var _ = outbox.start();
        var lock = connection.createStatement()) {
      lock.execute("SELECT pg_advisory_xact_lock(101)");
      Await.LONG.until("sending fails", () -> outbox.failure().isPresent());
      jdbc.execute("ALTER TABLE away RENAME TO scheduled_db_outbox");
      Await.LONG.until("sending works", () -> outbox.failure().isEmpty());
      assertEquals(1, outbox.status().pending());
      connection.rollback();
    }
  }

  @Test
  void leavesTheIsolationLevelOfPooledSessionsAlone() throws Exception {
    connect(TestDatabase.PGBOUNCER);
    for (int round = 0; round < 5; round++) {
      // Open transactions occupy different sessions.
      List<Connection> open = List.of(transaction(), transaction(), transaction(), transaction());
      for (Connection each : open) {
        assertEquals(
            "serializable", on(each).queryForObject("SHOW transaction_isolation", String.class));
      }
      for (Connection each : open) {
        each.close();
      }
      outbox.create(connection, job(HOUR));
      commitAndFlush();
    }
  }

  @Test
  void sendsABacklogWithoutScanningItForEachRow() throws Exception {
    connect(TestDatabase.MARIADB);
    int count = 600;
    for (int i = 0; i < count; i++) {
      outbox.create(connection, job(DAY));
    }
    long before = rowsRead();
    commitAndFlush();
    long read = rowsRead() - before;
    assertTrue(read < 30L * count, read + " rows were read");
    assertEquals(EMPTY, outbox.status());
  }

  private long rowsRead() {
    return jdbc.queryForObject("SHOW GLOBAL STATUS LIKE 'Rows_read'", (row, _) -> row.getLong(2));
  }

  private static JdbcTemplate on(Connection connection) {
    return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
  }

  @Test
  void aFailedStatementLeavesTheNextTransactionRepeatable() throws Exception {
    connect(TestDatabase.MARIADB);
    try (Connection reused = database.getConnection()) {
      Outbox failing =
          Outbox.builder(NODE.client(), new SingleConnectionDataSource(reused, true))
              .table("missing")
              .build();
      assertThrows(SQLException.class, failing::status);
      assertTrue(reused.getAutoCommit());
      reused.setAutoCommit(false);
      for (int i = 0; i < 2; i++) {
        assertEquals(List.of(), on(reused).queryForList("SELECT id FROM scheduled_db_outbox"));
        outbox.cancel(connection, "a");
        connection.commit();
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void neverCommitsTheTransactionOfItsCaller(TestDatabase kind) throws Exception {
    connect(kind);
    DataSource aware = new DelegatingDataSource(new TransactionAwareDataSourceProxy(database));
    Outbox proxied = Outbox.builder(NODE.client(), aware).build();
    DataSourceTransactionManager manager = new DataSourceTransactionManager(database);
    var transaction = manager.getTransaction(null);
    try (Connection joined = aware.getConnection()) {
      proxied.create(joined, job(HOUR));
      assertEquals(EMPTY, proxied.status());
      assertEquals(List.of(), proxied.rejected(1));
      assertFalse(proxied.retry(-1) || proxied.discard(-1));
      proxied.flush();
      assertEquals(1, on(joined).queryForList("SELECT id FROM scheduled_db_outbox").size());
    } finally {
      manager.rollback(transaction);
    }
    assertEquals(EMPTY, outbox.status());
    assertEquals(List.of(), jobs());
  }

  @Test
  void anInstanceWithAMistypedNamespaceLeavesEveryRowPending() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    NODE.client().jobs().create(job(HOUR).id("cancelled"));
    outbox.cancel(connection, "cancelled");
    outbox.create(connection, job(HOUR).id("created"));
    outbox.replace(connection, job(HOUR).id("replaced"));
    outbox.create(connection, job(HOUR).id("both"));
    outbox.cancel(connection, "both");
    connection.commit();
    ScheduledDbClient mistyped = ScheduledDbClient.builder(NODE.url()).namespace("typo").build();
    assertThrows(ApiException.class, builder(mistyped).build()::flush);
    assertEquals(new OutboxStatus(5, 0, Duration.ZERO), outbox.status());
    outbox.flush();
    assertEquals(
        List.of("created", "replaced"),
        NODE.advance(DAY).stream().map(ReceivedCall::jobId).sorted().toList());
  }

  @Test
  void cancellingAFinishedJobIsNotAnError() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    NODE.client().jobs().create(job(HOUR).id("finished"));
    NODE.advance(DAY);
    outbox.cancel(connection, "finished");
    commitAndFlush();
    assertEquals(EMPTY, outbox.status());
  }

  @ParameterizedTest
  @EnumSource
  void aDamagedRowIsRejectedAndBlocksNoOther(TestDatabase kind) throws Exception {
    connect(kind);
    List<List<String>> edits =
        List.of(
            List.of("body", "{broken"),
            List.of("body", "[]"),
            List.of("body", "[".repeat(10_000)),
            List.of("body", "{\"after\":[\"\\u0000\"]}"),
            List.of("body", "{\"payload\":1e99999999999}"),
            Arrays.asList("body", null),
            List.of("operation", "pause"),
            List.of("operation", "replace"),
            List.of("row_key", "a\nb"),
            List.of("job_id", ""));
    for (List<String> edit : edits) {
      String id = outbox.create(connection, job(DAY));
      on(connection)
          .update(
              "UPDATE scheduled_db_outbox SET " + edit.get(0) + " = ? WHERE job_id = ?",
              edit.get(1),
              id);
      outbox.create(connection, job(HOUR).id(id));
    }
    commitAndFlush();
    assertEquals(edits.size(), NODE.advance(HOUR).size());
    assertEquals(edits.size(), rejectedJobs().size());
    for (RejectedOperation row : outbox.rejected(100)) {
      assertTrue(outbox.discard(row.id()));
    }
    assertEquals(EMPTY, outbox.status());
  }

  @ParameterizedTest
  @EnumSource
  void flushWaitsForRowsThatAnotherInstanceIsSending(TestDatabase kind) throws Exception {
    connect(kind);
    try (Outbox other = builder(NODE.client()).build().start()) {
      for (int i = 0; i < 20; i++) {
        String id = outbox.create(connection, job(HOUR));
        connection.commit();
        other.wake();
        outbox.flush();
        assertEquals(EMPTY, outbox.status());
        assertEquals(START.plus(HOUR), nextDue(id));
      }
    }
  }
}
