package io.scheduleddb.sdk.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.ProblemCode;
import io.scheduleddb.outbox.RejectedOperation;
import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.testkit.cluster.Await;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The cluster forgets a generated ID only after the deletion of its row has been committed.
class ConfirmedRowsIT extends OutboxTestBase {
  private String id;

  @BeforeEach
  void writeARow() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    NODE.client().send(ApiRequest.put("/queues/q").field("keep_completed", "1m"));
    id = outbox.create(connection, job(Duration.ofSeconds(1)).queue("q"));
    connection.commit();
  }

  /// Runs the job, and waits until it has been purged and its idempotency key has expired.
  private void runAndPurge() {
    assertEquals(1, NODE.advance(Duration.ofSeconds(2)).size());
    Await.LONG.until(
        "the job is purged",
        () -> {
          NODE.advance(DAY);
          return jobs().isEmpty();
        });
    NODE.advance(DAY);
    NODE.advance(HOUR);
  }

  @Test
  void aConfirmedRowFromABackupRunsAgainOnlyIfAPersonRetriesIt() throws SQLException {
    String columns = "job_id, operation, body, row_key, written";
    jdbc.execute("CREATE TABLE backup AS SELECT " + columns + " FROM scheduled_db_outbox");
    outbox.flush();
    runAndPurge();
    jdbc.execute("INSERT INTO scheduled_db_outbox (" + columns + ") SELECT * FROM backup");
    jdbc.execute("DROP TABLE backup");

    outbox.flush();

    assertEquals(List.of(), jobs());
    RejectedOperation row = outbox.rejected(1).get(0);
    assertTrue(row.problem().contains("may have run before"), row.problem());
    outbox.retry(row.id());
    outbox.flush();
    // A purge marker would have refused the ID.
    assertEquals(id, NODE.client().jobs().get(id).id());
  }

  @Test
  void aRowThatCouldNotBeDeletedIsResentWithoutRunningAgain() throws SQLException {
    jdbc.execute("CREATE TABLE blocker (id bigint REFERENCES scheduled_db_outbox (id))");
    jdbc.execute("INSERT INTO blocker SELECT id FROM scheduled_db_outbox");
    assertThrows(SQLException.class, outbox::flush);
    jdbc.execute("DROP TABLE blocker");
    runAndPurge();

    outbox.flush();

    assertEquals(EMPTY, outbox.status());
    assertEquals(List.of(), NODE.advance(HOUR));
    assertEquals(
        ProblemCode.JOB_PURGED,
        assertThrows(ApiException.class, () -> NODE.client().jobs().create(job(DAY).id(id)))
            .code());
  }
}
