package io.scheduleddb.sdk.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.NoAnswerException;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.junit.ReceivedCall;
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
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;

/// Tests the outbox with a real database and a real node.
class OutboxIT extends OutboxTestBase {
  @ParameterizedTest
  @EnumSource
  void aRollbackLeavesNoJobAndACommitCreatesOne(TestDatabase kind) throws Exception {
    connect(kind);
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
    connect(TestDatabase.POSTGRESQL);
    for (Step step : Step.values()) {
      new JdbcTemplate(database).execute("DROP TABLE IF EXISTS " + step.table());
      Outbox survivor =
          builder(NODE.client()).table(step.table()).flushTimeout(Duration.ofMillis(50)).build();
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

  @ParameterizedTest
  @EnumSource
  void afterAnOutageJobsKeepTheirTimeAndCancelledOnesNeverRun(TestDatabase kind) throws Exception {
    connect(kind);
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

  @ParameterizedTest
  @EnumSource
  void sendsARowWhoseTransactionCommitsAfterALaterOne(TestDatabase kind) throws Exception {
    connect(kind);
    outbox.create(connection, job(Duration.ofHours(1)).id("slow"));
    try (Connection other = transaction()) {
      outbox.create(other, job(Duration.ofHours(1)).id("SLOW"));
      other.commit();
    }
    outbox.flush();
    commitAndFlush();
    assertEquals(List.of("SLOW", "slow"), jobs().stream().map(Job::id).toList());
  }

  @ParameterizedTest
  @EnumSource
  void severalInstancesKeepTheOperationsOfEachJobInOrder(TestDatabase kind) throws Exception {
    connect(kind);
    List<Outbox> instances = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      instances.add(builder(NODE.client()).pollInterval(Duration.ofMillis(5)).build().start());
    }
    int count = kind == TestDatabase.POSTGRESQL ? 250 : 80;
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

  @ParameterizedTest
  @EnumSource
  void sendsADependentJobAfterItsPredecessorAndKeepsItsDelay(TestDatabase kind) throws Exception {
    connect(kind);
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

  @ParameterizedTest
  @EnumSource
  void aRejectedOperationStaysUntilItIsRetriedOrDiscarded(TestDatabase kind) throws Exception {
    connect(kind);
    NODE.client().jobs().create(job(Duration.ofDays(1)).id("taken"));
    outbox.create(connection, job(Duration.ofHours(1)).id("taken"));
    outbox.create(connection, NewJob.after("missing").id("invalid"));
    outbox.create(connection, job(Duration.ofHours(1)).id("fine"));
    outbox.cancel(connection, "unknown");
    commitAndFlush();
    assertTrue(NODE.client().jobs().find("fine").isPresent());
    List<RejectedOperation> rejected = outbox.rejected(10);
    assertEquals(
        List.of("taken", "invalid"), rejected.stream().map(RejectedOperation::jobId).toList());
    assertTrue(rejected.get(1).problem().contains("/after/0"), rejected.toString());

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
    connect(TestDatabase.POSTGRESQL);
    for (NewJob job :
        List.of(
            job(Duration.ZERO).id("a/b"),
            job(Duration.ofSeconds(-1)),
            job(Duration.ZERO).payload("x".repeat(1 << 20)),
            NewJob.debounced(Duration.ofHours(1), Duration.ofMinutes(1)))) {
      assertThrows(IllegalArgumentException.class, () -> outbox.create(connection, job));
    }
    assertThrows(IllegalArgumentException.class, () -> outbox.cancel(connection, ".."));
    assertThrows(
        IllegalArgumentException.class, () -> builder(NODE.client()).table("t; DROP TABLE t"));
    connection.commit();
    assertEquals(EMPTY, outbox.status());
  }

  @Test
  void theGuideCreatesOneJobAndCancelsAnother(@TempDir Path folder) throws Exception {
    connect(TestDatabase.POSTGRESQL);
    String examples =
        Pattern.compile("(?s)```java\n(.*?)```")
            .matcher(Files.readString(Path.of("../../../docs/sdks/relay.md")))
            .results()
            .map(block -> block.group(1))
            .collect(Collectors.joining());
    String program =
        """
        import java.sql.Connection;
        import io.scheduleddb.client.*;

        void insertOrder(Connection connection, int order) {}

        void main(String[] urls) throws Exception {
          var database = new com.zaxxer.hikari.HikariDataSource();
          database.setJdbcUrl(urls[0]);
          var client = ScheduledDbClient.of(urls[1]);
          var outbox = io.scheduleddb.outbox.Outbox.builder(client, database).build();
          var connection = database.getConnection();
          %s
          connection.commit();
          IO.println("committed");
        }
        """
            .formatted(examples);
    Path source = Files.writeString(folder.resolve("Guide.java"), program);
    String[] urls = {TestDatabase.url(), NODE.url()};
    try (ChildProgram guide =
        ChildProgram.start(folder, ChildProgram.TEST_CLASS_PATH, source.toString(), urls)) {
      guide.awaitOutput("committed");
    }
    outbox.flush();
    assertEquals(2, jobs().size());
    assertEquals(JobStatus.CANCELLED, NODE.client().jobs().get("remind-7").status());
  }

  @Test
  void theManualShowsTheShippedTableDefinitions() throws Exception {
    String page = Files.readString(Path.of("../../../docs/sdks/outbox.md"));
    for (String file : List.of("postgresql.sql", "mysql.sql")) {
      Path ddl = Path.of("../../sdks/outbox/src/main/resources/io/scheduleddb/outbox", file);
      assertTrue(page.contains(Files.readString(ddl)), file);
    }
  }
}
