package io.scheduleddb.sdk.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.NoAnswerException;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.junit.ReceivedCall;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.outbox.OutboxStatus;
import io.scheduleddb.outbox.RejectedOperation;
import io.scheduleddb.sdk.ChildProgram;
import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.sdk.outbox.StallingApplication.Step;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NodePlace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

/// Tests the outbox with a real database and a real node.
@Timeout(180)
class OutboxIT {
  private static final Instant START = Instant.parse("2027-03-01T00:00:00Z");
  private static final OutboxStatus EMPTY = new OutboxStatus(0, 0, Duration.ZERO);

  @RegisterExtension
  static final ScheduledDbExtension NODE = ScheduledDbExtension.startingAt(START);

  private final HikariDataSource database = new HikariDataSource();
  private Outbox outbox;
  private Connection connection;

  @BeforeEach
  void connect() throws Exception {
    database.setJdbcUrl(TestDatabase.url());
    database.setMinimumIdle(0);
    new JdbcTemplate(database).execute("DROP TABLE IF EXISTS scheduled_db_outbox");
    outbox = builder(NODE.client()).build();
    outbox.createTable();
    connection = transaction();
  }

  @AfterEach
  void disconnect() {
    database.close();
  }

  private Outbox.Builder builder(ScheduledDbClient client) {
    return Outbox.builder(client, database).clock(NODE.clock());
  }

  private Connection transaction() throws SQLException {
    Connection opened = database.getConnection();
    opened.setAutoCommit(false);
    return opened;
  }

  private static NewJob job(Duration delay) {
    return NewJob.in(delay).webhookUrl(NODE.receiver().url("/call"));
  }

  private static List<Job> jobs() {
    return NODE.client().jobs().list(new JobFilter()).toList();
  }

  private void commitAndFlush() throws SQLException {
    connection.commit();
    outbox.flush();
  }

  @Test
  void aRollbackLeavesNoJobAndACommitCreatesOne() throws Exception {
    outbox.create(connection, job(Duration.ofHours(1)));
    outbox.flush();
    connection.rollback();
    Map<String, Object> payload = Map.of("order", 1234567890123456789L, "text", "'\0\uD83D\uDE00");
    String id = outbox.create(connection, job(Duration.ofHours(1)).payload(payload));
    commitAndFlush();
    assertEquals(List.of(id), jobs().stream().map(Job::id).toList());
    assertEquals(payload, jobs().getFirst().payload());
    assertEquals(EMPTY, outbox.status());
  }

  @Test
  void aCommitProducesOneJobWhereverTheProcessIsKilled(@TempDir Path folder) throws Exception {
    for (Step step : Step.values()) {
      new JdbcTemplate(database).execute("DROP TABLE IF EXISTS " + step.table());
      Outbox survivor = builder(NODE.client()).table(step.table()).build();
      survivor.createTable();
      String[] arguments = {
        step.name(),
        TestDatabase.url(),
        NODE.url(),
        NODE.receiver().url("/" + step),
        NODE.now().toString()
      };
      try (ChildProgram application =
          ChildProgram.start(
              folder,
              ChildProgram.TEST_CLASS_PATH,
              StallingApplication.class.getName(),
              arguments)) {
        application.awaitOutput("stalled");
        if (step.compareTo(Step.ROW_LOCKED) >= 0) {
          survivor.flush();
          assertEquals(1, survivor.status().pending(), "a locked row is left to its owner");
        }
      }
      // A job that was already sent runs, and its idempotency key expires, before it is sent again.
      NODE.advance(Duration.ofDays(3));
      Await.LONG.until(
          "the database releases the lock",
          () -> {
            survivor.flush();
            return survivor.status().equals(EMPTY);
          });
      NODE.advance(Duration.ofHours(2));
      NODE.receiver().assertCalls("/" + step, step == Step.BEFORE_THE_COMMIT ? 0 : 1);
    }
  }

  @Test
  void afterAnOutageJobsKeepTheirTimeAndCancelledOnesNeverRun() throws Exception {
    ScheduledDbClient unreachable =
        ScheduledDbClient.builder("http://127.0.0.1:" + NodePlace.freePort())
            .timeLimit(Duration.ofMillis(100))
            .build();
    String kept = outbox.create(connection, job(Duration.ofHours(1)));
    outbox.create(connection, job(Duration.ofHours(1)).id("once"));
    outbox.create(
        connection,
        NewJob.cron("* * * * *", ZoneOffset.UTC)
            .id("often")
            .maxOccurrences(9)
            .webhookUrl(NODE.receiver().url("/call")));
    outbox.cancel(connection, "once");
    outbox.cancel(connection, "often");
    connection.commit();
    assertThrows(NoAnswerException.class, builder(unreachable).build()::flush);
    NODE.advance(Duration.ofDays(5));
    assertEquals(new OutboxStatus(5, 0, Duration.ofDays(5)), outbox.status());

    outbox.flush();
    NODE.advance(Duration.ofHours(1));
    List<ReceivedCall> calls = NODE.receiver().calls();
    assertEquals(List.of(kept), calls.stream().map(ReceivedCall::jobId).toList());
    assertEquals(START.plus(Duration.ofHours(1)), calls.getFirst().scheduledAt());
    assertEquals(JobStatus.CANCELLED, NODE.client().jobs().get("once").status());
    assertEquals(JobStatus.CANCELLED, NODE.client().jobs().get("often").status());
    assertEquals(EMPTY, outbox.status());
  }

  @Test
  void sendsARowWhoseTransactionCommitsAfterALaterOne() throws Exception {
    outbox.create(connection, job(Duration.ofHours(1)).id("slow"));
    try (Connection other = transaction()) {
      outbox.create(other, job(Duration.ofHours(1)).id("SLOW"));
      other.commit();
    }
    outbox.flush();
    commitAndFlush();
    assertEquals(List.of("SLOW", "slow"), jobs().stream().map(Job::id).toList());
  }

  @Test
  void severalInstancesKeepTheOperationsOfEachJobInOrder() throws Exception {
    List<Outbox> instances = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      instances.add(builder(NODE.client()).pollInterval(Duration.ofMillis(5)).build().start());
    }
    int count = 250;
    for (int i = 0; i < count + 2; i++) {
      if (i < count) {
        outbox.create(connection, job(Duration.ofHours(1)).id("job-" + i));
      }
      if (i >= 2 && i % 2 == 0) {
        outbox.cancel(connection, "job-" + (i - 2));
      }
      connection.commit();
    }
    Await.LONG.untilValue("the outbox is empty", () -> outbox.status(), it -> it.equals(EMPTY));
    instances.forEach(Outbox::close);
    assertEquals(count, jobs().size());
    for (Job job : jobs()) {
      boolean isCancelled = Integer.parseInt(job.id().substring(4)) % 2 == 0;
      assertEquals(isCancelled ? JobStatus.CANCELLED : JobStatus.PENDING, job.status(), job.id());
    }
  }

  @Test
  void sendsADependentJobAfterItsPredecessorAndKeepsItsDelay() throws Exception {
    String url = NODE.receiver().url("/call");
    outbox.create(connection, job(Duration.ofHours(1)).id("a"));
    outbox.create(connection, NewJob.after("a").id("b").webhookUrl(url));
    outbox.create(connection, NewJob.after(Duration.ofHours(2), "b").id("c").webhookUrl(url));
    commitAndFlush();
    assertEquals(EMPTY, outbox.status());
    assertEquals(
        List.of("a", "b"),
        NODE.advance(Duration.ofHours(2)).stream().map(ReceivedCall::jobId).toList());
    assertEquals(
        List.of("c"), NODE.advance(Duration.ofHours(2)).stream().map(ReceivedCall::jobId).toList());
  }

  @Test
  void aRejectedOperationStaysUntilItIsRetriedOrDiscarded() throws Exception {
    NODE.client().jobs().create(job(Duration.ofDays(1)).id("taken"));
    outbox.create(connection, job(Duration.ofHours(1)).id("taken"));
    outbox.create(connection, NewJob.in(Duration.ZERO).webhookUrl("no-url").id("invalid"));
    outbox.create(connection, job(Duration.ofHours(1)).id("fine"));
    outbox.cancel(connection, "unknown");
    commitAndFlush();
    assertTrue(NODE.client().jobs().find("fine").isPresent());
    List<RejectedOperation> rejected = outbox.rejected(10);
    assertEquals(
        List.of("taken", "invalid"), rejected.stream().map(RejectedOperation::jobId).toList());
    assertTrue(rejected.get(1).problem().contains("webhook_url"), rejected.toString());

    NODE.client().jobs().delete("taken");
    assertTrue(outbox.retry(rejected.get(0).id()));
    assertFalse(outbox.discard(rejected.get(0).id()));
    assertTrue(outbox.discard(rejected.get(1).id()));
    outbox.flush();
    assertTrue(NODE.client().jobs().find("taken").isPresent());
    assertEquals(EMPTY, outbox.status());
  }

  @Test
  void rejectsWhatItCannotStoreBeforeItTouchesTheTransaction() throws Exception {
    for (NewJob job :
        List.of(
            job(Duration.ZERO).id("a/b"),
            job(Duration.ofSeconds(-1)),
            job(Duration.ZERO).payload("x".repeat(1 << 20)),
            NewJob.debounced(Duration.ofMinutes(1), Duration.ofHours(1)))) {
      assertThrows(IllegalArgumentException.class, () -> outbox.create(connection, job));
    }
    assertThrows(IllegalArgumentException.class, () -> outbox.cancel(connection, ".."));
    assertThrows(
        IllegalArgumentException.class, () -> builder(NODE.client()).table("t; DROP TABLE t"));
    connection.commit();
    assertEquals(EMPTY, outbox.status());
  }

  @Test
  void theManualShowsTheShippedTableDefinitions() throws Exception {
    String page = Files.readString(Path.of("../../../docs/outbox.md"));
    for (String file : List.of("postgresql.sql", "mysql.sql")) {
      Path ddl = Path.of("../../outbox/src/main/resources/io/scheduleddb/outbox", file);
      assertTrue(page.contains(Files.readString(ddl)), file);
    }
  }
}
