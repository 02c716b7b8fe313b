package io.scheduleddb.sdk.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobOutcomeException;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Outcome;
import io.scheduleddb.client.ResultTimeoutException;
import io.scheduleddb.client.Task;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.testkit.cluster.Await;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Uses the handles of jobs that are still in the outbox.
class OutboxTasksIT extends OutboxTestBase {
  private static final Task<String, Integer> LENGTH =
      Task.of("length", String.class, Integer.class).withQueue("q");

  @Test
  void aHandleGivesNoWrongAnswer() throws Exception {
    connect(TestDatabase.POSTGRESQL);

    var handle = outbox.enqueue(connection, LENGTH, "Ada");
    assertThrows(IllegalStateException.class, handle::cancel);
    commitAndFlush();
    assertEquals(1, jobs().size());
    NODE.advance(Duration.ofSeconds(1));
    assertTrue(handle.sendEvent("approval", true));
    String message =
        assertThrows(ResultTimeoutException.class, () -> handle.result(Duration.ofMillis(100)))
            .getMessage();
    assertTrue(message.contains("within PT0.1S"), message);
    NODE.startWorker(NODE.client().worker("q").handle(LENGTH, (text, _) -> text.length()));
    assertEquals(3, handle.result());
    handle.cancel();
    NODE.client().jobs().delete(handle.id());
    handle.cancel();
    assertEquals(3, handle.result());
  }

  @ParameterizedTest
  @EnumSource(TestDatabase.class)
  void aHandleWorksFromTheCommitOn(TestDatabase kind) throws Exception {
    connect(kind);
    NODE.startWorker(NODE.client().worker("q").handle(LENGTH, (text, _) -> text.length()));
    var kept = outbox.enqueue(connection, LENGTH, "Ada");
    var cancelled = outbox.enqueue(connection, LENGTH, "Ada", DAY);
    var rejected = outbox.enqueue(connection, LENGTH, "Ada", NewJob.after("missing"));
    assertThrows(IllegalStateException.class, kept::result);
    assertThrows(IllegalStateException.class, kept::cancel);
    connection.commit();
    assertThrows(ResultTimeoutException.class, () -> kept.result(Duration.ZERO));
    cancelled.cancel();
    outbox.flush();
    assertEquals(3, kept.result());
    assertEquals(
        Outcome.CANCELLED, assertThrows(JobOutcomeException.class, cancelled::result).outcome());
    assertTrue(
        assertThrows(IllegalStateException.class, rejected::result)
            .getMessage()
            .contains("was rejected"));
  }

  @Test
  void aDuplicateThatAnotherInstanceSendsStillReachesItsHandle() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    String holder = NODE.client().enqueue(LENGTH, "Ada", NewJob.in(DAY).uniqueKey("k")).id();
    var duplicate = outbox.enqueue(connection, LENGTH, "Grace", NewJob.now().uniqueKey("k"));
    var first = outbox.enqueue(connection, LENGTH, "Grace", NewJob.in(DAY).uniqueKey("other"));
    var foreign = outbox.enqueue(connection, LENGTH, "Eve", NewJob.now().queue("b").uniqueKey("k"));
    connection.commit();
    try (Outbox _ = builder(NODE.client()).build().start()) {
      Await.LONG.untilEquals("the pending rows", 2L, () -> outbox.status().pending());
    }
    NODE.client().jobs().cancel(holder);

    outbox.flush();

    assertEquals(holder, duplicate.id());
    assertTrue(duplicate.isDuplicate());
    assertThrows(IllegalStateException.class, foreign::cancel);
    assertFalse(first.isDuplicate());
    assertEquals(Set.of(holder, first.id()), Set.copyOf(jobs().stream().map(Job::id).toList()));
  }

  @Test
  void aCallerWithTheLastConnectionKeepsItsTimeoutOrLendsIt() throws Exception {
    database.setMaximumPoolSize(1);
    connect(TestDatabase.POSTGRESQL);
    NODE.startWorker(NODE.client().worker("q").handle(LENGTH, (text, _) -> text.length()));
    var handle = outbox.enqueue(connection, LENGTH, "Ada");
    connection.commit();

    try (Outbox started = outbox.start()) {
      String message =
          assertThrows(ResultTimeoutException.class, () -> handle.result(Duration.ZERO))
              .getMessage();
      assertTrue(message.contains("connection pool did not answer"), message);
      assertEquals(3, started.<Integer>using(connection, handle::result));
      assertEquals(3, started.job(LENGTH, handle.id()).result());
      connection.close();
    }
  }

  @Test
  void aHandleReportsOnlyItsOwnRejection() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    NODE.startWorker(NODE.client().worker("q").handle(LENGTH, (text, _) -> text.length()));
    var rejected = outbox.enqueue(connection, LENGTH, "Ada", NewJob.after("missing").id("a"));
    commitAndFlush();
    assertTrue(
        assertThrows(IllegalStateException.class, outbox.job(LENGTH, "a")::result)
            .getMessage()
            .contains("was rejected"));
    var corrected = outbox.enqueue(connection, LENGTH, "Ada", NewJob.now().id("a"));
    commitAndFlush();
    assertEquals(3, corrected.result());
    assertEquals(3, outbox.job(LENGTH, "a").result());
    assertThrows(IllegalStateException.class, rejected::result);
  }
}
