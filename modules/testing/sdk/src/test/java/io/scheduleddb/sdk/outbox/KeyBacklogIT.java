package io.scheduleddb.sdk.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.junit.ReceivedCall;
import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that many rows of one concurrency key share requests, and follow the rules for single
/// rows.
class KeyBacklogIT extends OutboxTestBase {
  /// The IDs of the key's jobs, in the order in which they must run.
  private final List<String> written = new ArrayList<>();

  private static NewJob keyed() {
    return job(Duration.ZERO).concurrencyKey("k");
  }

  private void write(int rows) throws SQLException {
    for (int i = 0; i < rows; i++) {
      written.add(outbox.create(connection, keyed()));
    }
  }

  private static List<String> calledJobs() {
    NODE.advance(HOUR);
    return NODE.receiver().calls().stream().map(ReceivedCall::jobId).toList();
  }

  private static long postRequests() throws IOException {
    try (var in = URI.create(NODE.url() + "/metrics").toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.matches("scheduled_db_http_request_duration_seconds_count.*POST.*"))
          .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
          .sum();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aBacklogOfOneKeyTakesFewRequests(TestDatabase kind) throws Exception {
    connect(kind);
    for (int i = 0; i < 600; i++) {
      outbox.create(connection, job(DAY).concurrencyKey("k"));
    }
    long before = postRequests();
    commitAndFlush();
    long requests = postRequests() - before;
    assertEquals(600, jobs().size());
    // The usual number is 12. Even the shortest runs take only three requests per nine rows.
    assertTrue(requests > 0 && requests < 250, requests + " requests");
  }

  @ParameterizedTest
  @EnumSource
  void twoSendersKeepTheOrderAroundRowsThatCannotShareARequest(TestDatabase kind) throws Exception {
    connect(kind);
    NODE.client().jobs().create(job(DAY).id("taken"));
    write(12);
    outbox.create(connection, keyed().id("taken"));
    write(12);
    outbox.cancel(connection, outbox.create(connection, keyed()));
    write(12);
    written.add(outbox.create(connection, keyed().uniqueKey("u")));
    write(12);
    connection.commit();
    FutureTask<Boolean> other =
        new FutureTask<>(() -> {
          builder(NODE.client()).build().flush();
          return true;
        });
    Thread.startVirtualThread(other);
    outbox.flush();
    other.get();
    assertEquals(List.of("taken"), rejectedJobs());
    assertEquals(written, calledJobs());
  }

  @ParameterizedTest
  @EnumSource
  void aLockedRowHoldsBackTheRestOfTheBacklog(TestDatabase kind) throws Exception {
    connect(kind);
    write(20);
    connection.commit();
    try (var lock = connection.createStatement()) {
      lock.execute("SELECT id FROM scheduled_db_outbox WHERE id = 6 FOR UPDATE");
    }
    builder(NODE.client()).flushTimeout(Duration.ZERO).build().flush();
    assertEquals(15, outbox.status().pending());
    commitAndFlush();
    assertEquals(written, calledJobs());
  }

  @Test
  void aRefusedRowHoldsBackTheSmallerOnesBehindIt() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    setQuota("team", Map.of("max_bytes", 50_000));
    ScheduledDbClient team = ScheduledDbClient.builder(NODE.url()).namespace("team").build();
    outbox = builder(team).build();
    write(12);
    written.add(outbox.create(connection, keyed().payload("x".repeat(60_000))));
    write(12);
    assertEquals(429, assertThrows(ApiException.class, this::commitAndFlush).status());
    assertEquals(
        written.stream().limit(12).sorted().toList(),
        team.jobs().list(new JobFilter()).map(Job::id).sorted().toList());
    removeQuota("team");
    outbox.flush();
    assertEquals(written, calledJobs());
  }

  @Test
  void rowsWhoseJobsWerePurgedAreResentWithoutRunningAgain() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    NODE.client().send(ApiRequest.put("/queues/q").field("keep_completed", "1m"));
    String columns = "job_id, operation, body, row_key, written";
    jdbc.execute("CREATE TABLE sent AS SELECT * FROM scheduled_db_outbox");
    for (int i = 0; i < 12; i++) {
      // The first job stays, so that its repeated create succeeds and a run can follow it.
      written.add(outbox.create(connection, i == 0 ? keyed() : keyed().queue("q")));
      connection.commit();
      jdbc.execute("INSERT INTO sent SELECT * FROM scheduled_db_outbox");
      outbox.flush();
    }
    assertEquals(written, calledJobs());
    Await.LONG.until(
        "the other jobs are purged",
        () -> {
          NODE.advance(Duration.ofMinutes(1));
          return jobs().size() == 1;
        });
    jdbc.execute(
        "INSERT INTO scheduled_db_outbox (%s) SELECT %<s FROM sent ORDER BY id".formatted(columns));
    jdbc.execute("DROP TABLE sent");
    outbox.flush();
    assertEquals(EMPTY, outbox.status());
    assertEquals(written, calledJobs());
  }

  @Test
  void aBacklogThatCouldNotBeDeletedIsResentWithoutRunningAgain() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    write(20);
    connection.commit();
    jdbc.execute("CREATE TABLE blocker (id bigint REFERENCES scheduled_db_outbox (id))");
    jdbc.execute("INSERT INTO blocker VALUES (5)");
    assertThrows(SQLException.class, outbox::flush);
    jdbc.execute("DROP TABLE blocker");
    assertEquals(written.subList(0, 9), calledJobs());
    outbox.flush();
    assertEquals(EMPTY, outbox.status());
    assertEquals(written, calledJobs());
  }
}
