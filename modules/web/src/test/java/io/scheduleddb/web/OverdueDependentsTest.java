package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `overdue_after` while a job waits for its predecessors.
class OverdueDependentsTest extends HealthFixture {
  private static final String SLOW = ",'timeout':'1h','webhook_url':'https://slow.example.com/'";
  private static final String DEADLINE = rule("'overdue_after':'1h'");

  /// Creates three jobs that take 50 minutes each, and a report that follows them.
  private void pipeline(String schedule, String ofReport) {
    scheduler.callsTake("https://slow.example.com/", Duration.ofMinutes(50));
    create("dump", schedule + SLOW);
    create("clean", "'after':['dump']" + SLOW);
    create("load", "'after':['clean']" + SLOW);
    create("report", "'after':['load']" + WEBHOOK + ofReport);
  }

  @Test
  void theDeadlineOfTheLastJobNamesTheLateOne() {
    pipeline(NIGHTLY, DEADLINE);
    for (int night = 0; night < 2; night++) {
      minutes(119);
      expect();
      minutes(2);
      JsonObject body = expect("overdue report").getFirst();
      assertHas(
          "is waiting for its predecessor \"load\", and that for \"clean\", which is still running",
          body.getString("text"));
      assertEquals("'waiting' 'predecessors'", HttpWorker.at(body, "/state", "/waiting_for"));
      assertEquals(List.of("healthy", "overdue"), List.of(health("clean"), health("report")));
      http.send(409, "POST", "/jobs/report/acknowledge", "");
      minutes(24 * 60 - 121);
      expect("recovered report");
    }
  }

  @Test
  void aOneTimeJobCountsFromTheStartOfItsGraphAndIsReportedOnce() {
    create("first", "'delay':'3d'" + WORKER);
    create("second", "'after':['first']" + WORKER + DEADLINE);
    minutes(3 * 24 * 60 + 59);
    expect();
    minutes(2);
    assertHas(
        "its predecessor \"first\", which is waiting for a worker",
        expect("overdue second").getFirst().getString("text"));
    hours(2);
    completeOne();
    hours(3);
    expect();
  }

  @Test
  void aJobWithADeadlineReportsTheFirstFailureThatSkipsIt() {
    respond("dump", 400);
    create("dump", NIGHTLY + WEBHOOK);
    create("load", "'after':['dump']" + WEBHOOK + RULE);
    create("report", "'after':['load']" + WEBHOOK + DEADLINE);
    create("rollback", "'after':['load'],'after_outcome':'failed'" + WEBHOOK + DEADLINE);
    create("verify", "'after':['rollback']" + WEBHOOK + DEADLINE);
    minutes(65);

    assertHas(
        "its predecessor \"load\" was skipped after a failure upstream",
        expect("overdue report").getFirst().getString("text"));
    assertEquals(
        List.of("healthy", "blocked", "healthy", "healthy"),
        List.of(health("load"), health("report"), health("rollback"), health("verify")));

    respond("dump", 200);
    http.send(202, "POST", "/jobs/dump/executions/2026-01-02T05:00:00Z/redeliver", "");
    minutes(5);
    expect("recovered report");
  }

  @Test
  void aFailureIsNotReportedTwiceToOneDestination() {
    respond("dump", 400);
    create("dump", NIGHTLY + WEBHOOK + RULE);
    create("report", "'after':['dump']" + WEBHOOK + DEADLINE);
    minutes(125);

    expect("failed dump");
    assertEquals("blocked", health("report"));
  }

  @Test
  void aPausedPredecessorSkipsAJobWithADeadlineQuietly() {
    create("dump", NIGHTLY + WEBHOOK);
    create("report", "'after':['dump']" + WEBHOOK + DEADLINE);
    worker.post("/jobs/dump/pause", "{'until':'90m'}");
    minutes(125);

    expect();
    assertEquals("healthy", health("report"));
  }

  @Test
  @Tag("extended")
  void aGraphThatIsDoneInTimeIsQuiet() {
    pipeline(NIGHTLY, rule("'overdue_after':'3h'"));
    hours(50);
    expect();
  }

  @Test
  @Tag("extended")
  void aPredecessorThatWaitsForItsDelayIsLateToo() {
    create("a", NIGHTLY + WEBHOOK);
    create("b", "'after':['a'],'delay':'3h'" + WEBHOOK);
    create("c", "'after':['b']" + WEBHOOK + DEADLINE);
    minutes(121);
    assertHas("\"b\", which is postponed until", expect("overdue c").getFirst().getString("text"));
  }

  @Test
  @Tag("extended")
  void anInheritedValueGivesOneNotificationAndIgnoresSleeps() {
    http.send(201, "PUT", "/queues/q", "{" + DEADLINE.substring(1) + "}");
    create("a", NIGHTLY + WORKER);
    create("b", "'after':['a']" + WORKER);
    create("cleanup", "'after':['a'],'after_outcome':'failed'" + WORKER + DEADLINE);
    hours(1);
    worker.sleep(worker.take(), "5h");
    minutes(355);
    expect();
    assertEquals("healthy", health("b"));
    minutes(10);
    expect("overdue a");
    assertEquals(List.of("overdue", "healthy"), List.of(health("b"), health("cleanup")));
  }

  @Test
  @Tag("extended")
  void anInheritedValueReportsAPredecessorThatLacksIt() {
    http.send(201, "PUT", "/queues/reports", "{" + DEADLINE.substring(1) + "}");
    pipeline(NIGHTLY, ",'queue':'reports'");
    minutes(121);
    // A key for the queue of the report may not cover the other jobs.
    String text = expect("overdue report").getFirst().getString("text");
    assertHas("its predecessor \"load\"", text);
    assertFalse(text.contains("clean"), text);
  }

  @Test
  @Tag("extended")
  void aPausedDependentIsQuiet() {
    pipeline(NIGHTLY, DEADLINE);
    worker.post("/jobs/report/pause", "");
    hours(5);
    expect();
  }

  @Test
  @Tag("extended")
  void aGraphCanHaveManyPagesOfDependents() {
    create("a", NIGHTLY + WORKER);
    for (int i = 0; i < 120; i++) {
      create("b" + i, "'after':['a']" + WEBHOOK);
    }
    create("c", "'after':['b119']" + WEBHOOK + DEADLINE);
    minutes(121);
    expect("overdue c");
  }
}
