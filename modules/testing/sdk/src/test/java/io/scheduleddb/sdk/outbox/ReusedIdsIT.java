package io.scheduleddb.sdk.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.NewJob;
import io.scheduleddb.junit.ReceivedCall;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.outbox.OutboxStatus;
import io.scheduleddb.sdk.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests operations on an ID that is in use.
class ReusedIdsIT extends OutboxTestBase {
  @ParameterizedTest
  @EnumSource
  void repeatingACreateHasNoEffectWhateverBecameOfTheJob(TestDatabase kind) throws Exception {
    connect(kind);
    NODE.client().jobs().create(job(DAY).id("direct"));
    outbox.create(connection, job(DAY).id("cancelled"));
    outbox.cancel(connection, "cancelled");
    Outbox precise = builder(NODE.client()).clock(() -> NODE.now().plusNanos(123_456)).build();
    for (Outbox writer : List.of(outbox, precise, outbox, precise)) {
      for (String id : List.of("remind", "direct", "cancelled")) {
        writer.create(connection, job(DAY).id(id));
      }
      commitAndFlush();
      assertEquals(List.of(), outbox.rejected(10));
      NODE.advance(Duration.ofHours(20));
    }
    assertEquals(List.of(START.plus(DAY), START.plus(DAY)), scheduledTimes());
    assertEquals(EMPTY, outbox.status());
  }

  private static List<Instant> scheduledTimes() {
    return NODE.receiver().calls().stream().map(ReceivedCall::scheduledAt).toList();
  }

  @ParameterizedTest
  @EnumSource
  void aDifferentCreateIsRejectedUntilAReplacementSupersedesIt(TestDatabase kind) throws Exception {
    connect(kind);
    outbox.create(connection, job(DAY).id("a"));
    NODE.advance(Duration.ofMinutes(1));
    outbox.create(connection, job(HOUR).id("a"));
    outbox.create(connection, job(DAY.plus(HOUR)).id("a"));
    outbox.create(connection, job(DAY).id("a").payload("other"));
    outbox.create(connection, job(DAY).id("a"));
    commitAndFlush();
    assertEquals(new OutboxStatus(0, 3, Duration.ZERO), outbox.status());
    assertEquals(START.plus(DAY), nextDue("a"));

    outbox.replace(connection, job(HOUR).id("a"));
    commitAndFlush();
    assertEquals(NODE.now().plus(HOUR), nextDue("a"));
    assertEquals(EMPTY, outbox.status());
  }

  @ParameterizedTest
  @EnumSource
  void createIfAbsentKeepsAnExistingJob(TestDatabase kind) throws Exception {
    connect(kind);
    outbox.createIfAbsent(connection, job(HOUR).id("a"));
    outbox.createIfAbsent(connection, job(DAY).id("a").payload("other"));
    commitAndFlush();
    assertEquals(START.plus(HOUR), nextDue("a"));
    assertEquals(EMPTY, outbox.status());
    assertThrows(IllegalArgumentException.class, () -> outbox.createIfAbsent(connection, job(DAY)));
    assertThrows(IllegalArgumentException.class, () -> outbox.replace(connection, job(DAY)));
  }

  @Test
  void replaceRunsAFinishedJobAgainAndKeepsItsHistory() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    for (int i = 0; i < 3; i++) {
      outbox.replace(connection, job(Duration.ZERO).id("q1"));
      commitAndFlush();
      NODE.advance(HOUR);
    }
    NODE.receiver().assertCalls("/call", 3);
    assertEquals(3, NODE.client().jobs().executions("q1").count());
  }

  @Test
  void aJobThatIsSwitchedOffAndOnRunsOnceHoweverItsRowsAreGrouped() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    // Each bit says whether the rows are sent after one of the operations.
    for (int flushes = 16; flushes < 32; flushes++) {
      for (int i = 0; i < 5; i++) {
        if (i % 2 == 0) {
          outbox.replace(connection, job(HOUR).id("j" + flushes));
        } else {
          outbox.cancel(connection, "j" + flushes);
        }
        if (((flushes >> i) & 1) == 1) {
          commitAndFlush();
        }
      }
    }
    assertEquals(EMPTY, outbox.status());
    assertEquals(16, NODE.advance(DAY).size());
  }

  @Test
  void replaceRevivesACancelledJobWithTheSameSchedule() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    for (NewJob job :
        List.of(job(HOUR).id("once"), NewJob.cron("0 * * * *", ZoneOffset.UTC).id("cron"))) {
      String id = outbox.create(connection, job);
      commitAndFlush();
      outbox.cancel(connection, id);
      outbox.replace(connection, job);
      commitAndFlush();
      assertEquals(START.plus(HOUR), nextDue(id));
    }
    assertEquals(1, NODE.advance(HOUR).size());
    assertEquals(EMPTY, outbox.status());
  }

  @Test
  void aScheduleThatIsSwitchedOffAndOnKeepsItsHistory() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    NewJob job = NewJob.cron("0 * * * *", ZoneOffset.UTC).id("cron");
    outbox.replace(connection, job);
    commitAndFlush();
    NODE.advance(HOUR);
    outbox.cancel(connection, "cron");
    commitAndFlush();
    outbox.replace(connection, job);
    commitAndFlush();
    NODE.advance(HOUR);
    assertEquals(2, NODE.client().jobs().executions("cron").count());
    assertEquals(EMPTY, outbox.status());
  }

  @ParameterizedTest
  @EnumSource
  void afterAnOutageOnlyTheLastVersionOfAJobRuns(TestDatabase kind) throws Exception {
    connect(kind);
    outbox.create(connection, job(HOUR).id("moved"));
    outbox.replace(connection, job(DAY).id("moved"));
    outbox.replace(connection, job(Duration.ofDays(3)).id("moved"));
    outbox.replace(connection, job(HOUR).id("cancelled"));
    outbox.cancel(connection, "cancelled");
    outbox.createIfAbsent(connection, job(HOUR).id("revived"));
    outbox.cancel(connection, "revived");
    outbox.replace(connection, job(DAY).id("revived"));
    NODE.advance(Duration.ofDays(2));
    commitAndFlush();
    NODE.advance(Duration.ofDays(2));
    assertEquals(List.of(START.plus(DAY), START.plus(Duration.ofDays(3))), scheduledTimes());
    assertEquals(EMPTY, outbox.status());
  }

  @ParameterizedTest
  @EnumSource
  void aRejectedReplacementLeavesTheEarlierJobAndCanBeRetried(TestDatabase kind) throws Exception {
    connect(kind);
    outbox.create(connection, job(HOUR).id("a"));
    outbox.replace(connection, NewJob.after("late").id("a"));
    commitAndFlush();
    assertEquals(START.plus(HOUR), nextDue("a"));
    assertEquals(List.of("a"), rejectedJobs());

    NODE.client().jobs().create(job(DAY).id("late"));
    long row = outbox.rejected(1).getFirst().id();
    assertTrue(outbox.retry(row));
    assertFalse(outbox.discard(row));
    outbox.flush();
    assertEquals(List.of("late"), NODE.client().jobs().get("a").after());
  }

  @Test
  void rowsThatAreSentAgainAfterACrashRunNoJobTwice() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    outbox.replace(connection, job(HOUR).id("replaced"));
    outbox.createIfAbsent(connection, job(HOUR).id("absent"));
    outbox.create(connection, job(HOUR).id("deleted"));
    connection.commit();
    jdbc.execute("CREATE TABLE unsent AS SELECT * FROM scheduled_db_outbox");
    outbox.flush();
    NODE.advance(HOUR);
    NODE.client().jobs().delete("deleted");
    // The idempotency keys expire between the two rounds.
    for (int i = 0; i < 2; i++) {
      jdbc.execute("INSERT INTO scheduled_db_outbox OVERRIDING SYSTEM VALUE SELECT * FROM unsent");
      jdbc.execute("DELETE FROM unsent WHERE job_id = 'deleted'");
      outbox.flush();
      NODE.advance(Duration.ofDays(2));
      assertEquals(EMPTY, outbox.status());
    }
    NODE.receiver().assertCalls("/call", 3);
  }

  @Test
  void aDuplicateCountsAsSentAndACancelledJobHoldsNoKey() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    outbox.create(connection, job(HOUR).id("cancelled").uniqueKey("k").uniqueFor(DAY));
    outbox.cancel(connection, "cancelled");
    outbox.create(connection, job(HOUR).id("a").uniqueKey("k"));
    commitAndFlush();
    outbox.create(connection, job(DAY).id("b").uniqueKey("k"));
    commitAndFlush();
    assertEquals(EMPTY, outbox.status());
    assertTrue(NODE.client().jobs().find("b").isEmpty());
    var duplicate = NODE.client().jobs().enqueue(job(DAY).uniqueKey("k"));
    assertEquals(
        List.of("a", true, false),
        List.of(duplicate.id(), duplicate.isDuplicate(), duplicate.wasCreated()));
    assertTrue(NODE.client().jobs().create(job(DAY).uniqueKey("other")).wasCreated());
    assertThrows(
        IllegalArgumentException.class, () -> outbox.create(connection, job(DAY).uniqueFor(DAY)));
    assertThrows(
        IllegalArgumentException.class,
        () -> outbox.create(connection, NewJob.every(DAY).uniqueKey("k")));
  }

  @ParameterizedTest
  @EnumSource
  void aCancellationFreesItsUniqueKeyForALaterRow(TestDatabase kind) throws Exception {
    connect(kind);
    outbox.create(connection, job(HOUR).id("a").uniqueKey("k"));
    commitAndFlush();
    // This row delays the cancellation to a second pass.
    outbox.createIfAbsent(connection, job(HOUR).id("a"));
    outbox.cancel(connection, "a");
    outbox.create(connection, job(DAY).id("b").uniqueKey("k"));
    commitAndFlush();
    assertEquals(START.plus(DAY), nextDue("b"));
    assertEquals(EMPTY, outbox.status());
  }
}
