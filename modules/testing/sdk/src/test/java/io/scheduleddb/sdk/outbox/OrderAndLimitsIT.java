package io.scheduleddb.sdk.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.junit.ReceivedCall;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.testkit.cluster.Await;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/// Tests the order of a concurrency key's rows, and what is sent while a quota refuses rows.
class OrderAndLimitsIT extends OutboxTestBase {
  private static NewJob keyed(String id) {
    return job(Duration.ZERO).id(id).concurrencyKey("k");
  }

  private static List<String> ids(ScheduledDbClient client) {
    return client.jobs().list(new JobFilter()).map(Job::id).sorted().toList();
  }

  private static List<String> calledJobs() {
    NODE.advance(HOUR);
    return NODE.receiver().calls().stream().map(ReceivedCall::jobId).toList();
  }

  /// Makes the outbox send to a namespace that can have a quota.
  private ScheduledDbClient useTeam(Map<String, Integer> quota) {
    setQuota("team", quota);
    ScheduledDbClient team = ScheduledDbClient.builder(NODE.url()).namespace("team").build();
    outbox = builder(team).build();
    return team;
  }

  private void commitAndBeRefused() {
    assertEquals(429, assertThrows(ApiException.class, this::commitAndFlush).status());
  }

  @ParameterizedTest
  @EnumSource
  void aLockedRowHoldsBackOnlyItsKeyEvenOnLaterPages(TestDatabase kind) throws Exception {
    connect(kind);
    outbox.create(connection, keyed("first"));
    for (int i = 0; i < 110; i++) {
      outbox.create(connection, job(DAY).concurrencyKey("other-" + i));
    }
    outbox.create(connection, keyed("second"));
    connection.commit();
    try (var lock = connection.createStatement()) {
      lock.execute("SELECT id FROM scheduled_db_outbox WHERE id = 1 FOR UPDATE");
    }
    builder(NODE.client()).flushTimeout(Duration.ZERO).build().flush();
    assertEquals(2, outbox.status().pending());
    commitAndFlush();
    assertEquals(List.of("first", "second"), calledJobs());
  }

  @Test
  void aReplacementDoesNotStartBeforeTheRowsThatPrecedeIt() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    outbox.create(connection, keyed("replaced"));
    outbox.create(connection, keyed("between"));
    NODE.advance(Duration.ofSeconds(1));
    outbox.replace(connection, keyed("replaced"));
    connection.commit();
    try (var lock = connection.createStatement()) {
      lock.execute("SELECT id FROM scheduled_db_outbox WHERE id = 2 FOR UPDATE");
    }
    builder(NODE.client()).flushTimeout(Duration.ZERO).build().flush();
    assertEquals(List.of(), calledJobs());
    commitAndFlush();
    assertEquals(List.of("between", "replaced"), calledJobs());
  }

  @ParameterizedTest
  @EnumSource(names = {"PGBOUNCER", "MARIADB"})
  void aFrozenSenderLosesItsRowsAndSendsNothingWhenItContinues(TestDatabase kind) throws Exception {
    connect(kind);
    outbox.create(connection, keyed("first"));
    outbox.create(connection, keyed("second"));
    outbox.cancel(connection, "missing");
    outbox.create(connection, job(HOUR).id("deleted"));
    connection.commit();
    CountDownLatch frozen = new CountDownLatch(1);
    CompletableFuture<String> thawed = new CompletableFuture<>();
    // The client asks for the current span just before it sends the cancellation.
    ScheduledDbClient freezing =
        ScheduledDbClient.builder(NODE.url())
            .traceparent(() -> {
              frozen.countDown();
              return thawed.join();
            })
            .build();
    FutureTask<SQLException> flush =
        new FutureTask<>(() -> assertThrows(SQLException.class, builder(freezing).build()::flush));
    Thread.ofPlatform().daemon().start(flush);
    try {
      frozen.await();
      builder(NODE.client()).flushTimeout(Duration.ofSeconds(40)).build().flush();
      assertEquals(EMPTY, outbox.status());
      NODE.client().jobs().delete("deleted");
      // The cluster forgets the row's idempotency key.
      NODE.advance(DAY.multipliedBy(3));
    } finally {
      thawed.complete(null);
    }
    flush.get();
    assertEquals(List.of("first", "second"), calledJobs());
  }

  @Test
  void sendingRestoresTheTimeoutOfTheSession() throws Exception {
    connect(TestDatabase.MARIADB);
    outbox.create(connection, job(DAY));
    connection.commit();
    try (Connection reused = database.getConnection();
        var statement = reused.createStatement()) {
      statement.execute("SET SESSION wait_timeout = 1234");
      Outbox.builder(NODE.client(), new SingleConnectionDataSource(reused, true)).build().flush();
      var timeout = statement.executeQuery("SELECT @@SESSION.wait_timeout");
      assertTrue(timeout.next());
      assertEquals(1234, timeout.getInt(1));
    }
    assertEquals(EMPTY, outbox.status());
  }

  @ParameterizedTest
  @EnumSource
  void aCancellationDoesNotWaitForAReplacementThatNeedsRoom(TestDatabase kind) throws Exception {
    connect(kind);
    ScheduledDbClient team = useTeam(Map.of());
    team.jobs().create(job(HOUR).id("a").payload("x".repeat(2000)));
    setQuota("team", Map.of("max_bytes", 1024));
    outbox.replace(connection, job(HOUR).id("a").payload("x".repeat(3000)));
    commitAndBeRefused();
    outbox.cancel(connection, "a");
    commitAndFlush();
    assertEquals(JobStatus.CANCELLED, team.jobs().get("a").status());
  }

  @Test
  void aRefusedRowHoldsBackTheCreatesOfItsKeyButNotSmallerJobsOrAPostponement() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    ScheduledDbClient team = useTeam(Map.of("max_bytes", 20_000));
    team.jobs().create(job(Duration.ofMinutes(1)).id("postponed").concurrencyKey("k"));
    outbox.create(connection, keyed("large").payload("x".repeat(30_000)));
    outbox.create(connection, keyed("small"));
    outbox.replace(connection, job(HOUR).id("new").concurrencyKey("k"));
    outbox.replace(connection, job(DAY).id("postponed").concurrencyKey("k"));
    commitAndBeRefused();
    outbox.create(connection, job(DAY).id("other"));
    commitAndBeRefused();
    assertEquals(List.of("other", "postponed"), ids(team));
    assertEquals(START.plus(DAY), team.jobs().get("postponed").nextDue().orElseThrow());
    removeQuota("team");
    outbox.flush();
    assertEquals(List.of("large", "small", "new"), calledJobs());
  }

  @Test
  void aBacklogAtAQuotaCostsOneRequestPerPass() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    ScheduledDbClient team = useTeam(Map.of("max_jobs", 1));
    team.jobs().create(job(DAY).id("victim"));
    for (int i = 0; i < 150; i++) {
      outbox.create(connection, job(DAY));
    }
    for (int i = 0; i < 20; i++) {
      outbox.replace(connection, job(DAY).id("new-" + i).concurrencyKey("k" + i % 5));
    }
    outbox.cancel(connection, "victim");
    commitAndBeRefused();
    assertEquals(JobStatus.CANCELLED, team.jobs().get("victim").status());
    long before = refusedRequests();
    for (int i = 0; i < 3; i++) {
      commitAndBeRefused();
    }
    long refused = refusedRequests() - before;
    assertTrue(refused >= 2 && refused <= 4, refused + " requests were refused");
    removeQuota("team");
    outbox.flush();
    assertEquals(171, ids(team).size());
  }

  private static long refusedRequests() throws Exception {
    try (var in = URI.create(NODE.url() + "/metrics").toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.matches("scheduled_db_http_request_duration_seconds_count.*4xx.*"))
          .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
          .sum();
    }
  }

  @Test
  void aCancellationOvertakesASlowBacklog() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    NODE.client().jobs().create(job(DAY).id("victim"));
    for (int i = 0; i < 400; i++) {
      outbox.create(connection, job(DAY).concurrencyKey("k"));
    }
    connection.commit();
    jdbc.execute(
        """
        CREATE OR REPLACE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql
          AS 'BEGIN PERFORM pg_sleep(0.2); RETURN OLD; END';
        CREATE TRIGGER slow BEFORE DELETE ON scheduled_db_outbox FOR EACH ROW EXECUTE FUNCTION slow()
        """);
    try (var _ = outbox.start()) {
      Await.LONG.until("the pass has begun", () -> outbox.status().pending() < 400);
      outbox.replace(connection, job(HOUR).id("victim"));
      outbox.cancel(connection, "victim");
      connection.commit();
      Await.LONG.untilEquals(
          "the status", JobStatus.CANCELLED, () -> NODE.client().jobs().get("victim").status());
      assertTrue(outbox.status().pending() > 0);
    }
  }

  @Test
  void aTimeOutOfRangeRejectsOnlyItsRow() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    outbox.replace(connection, keyed("bad"));
    connection.commit();
    jdbc.update(
        "UPDATE scheduled_db_outbox SET body = replace(body, '2027-02-28T23:59:59.999999999Z', ?)",
        "+1000000000-12-31T23:59:59.999999999Z");
    outbox.create(connection, keyed("unique").uniqueKey("u"));
    outbox.create(
        connection, NewJob.after("unique").id("dependent").webhookUrl(NODE.receiver().url("/a")));
    commitAndFlush();
    assertEquals(List.of("bad"), rejectedJobs());
    assertEquals(List.of("unique", "dependent"), calledJobs());
  }
}
