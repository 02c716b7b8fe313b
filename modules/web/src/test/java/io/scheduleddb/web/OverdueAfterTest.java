package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The effects of `on_failure.overdue_after`.
class OverdueAfterTest extends HealthFixture {

  private void limitQueue() {
    http.send(201, "PUT", "/queues/q", "{" + rule("'overdue_after':'10m'").substring(1) + "}");
  }

  @Test
  void aOneTimeJobWithTheFieldIsReportedOnlyAfterThatTimeAndOnlyOnce() {
    create("a", "'delay':'1h'" + WORKER + rule("'overdue_after':'4h'"));
    create("b", "'delay':'1h','queue':'q','handler':'other'" + rule("'overdue_after':'none'"));
    minutes(299);
    expect();
    minutes(1);
    expect("overdue a");
    hours(48);
    worker.fail(worker.take());
    expect("failed a");
  }

  @Test
  @Tag("extended")
  void theTimeOfARedeliveryCountsFromTheRequest() {
    JsonObject lease = worker.start("a", rule("'overdue_after':'4h'"));
    worker.fail(lease);
    hours(48);
    http.send(202, "POST", HttpWorker.path(lease) + "/redeliver", "");
    minutes(238);
    expect("failed a");
    minutes(3);
    expect("overdue a");
  }

  @Test
  void aValueReplacesTheDefaultHourAndNoneTurnsItOff() {
    create("a", NIGHTLY + WORKER + rule("'overdue_after':'4h'"));
    create("b", NIGHTLY + WORKER + rule("'overdue_after':'none'"));
    minutes(298);
    expect();
    assertEquals(List.of("no_worker", "no_worker"), List.of(health("a"), health("b")));
    minutes(2);
    expect("overdue a");
    hours(48);
    expect("missed a", "missed b", "missed a", "missed b");
    work();
    expect("recovered a");
  }

  @Test
  @Tag("extended")
  void aRunningExecutionIsReportedAndContinues() {
    create("a", NIGHTLY + WORKER + ",'heartbeat_timeout':'1h'" + rule("'overdue_after':'10m'"));
    hours(1);
    JsonObject lease = worker.take();
    minutes(11);
    assertEquals("running", expect("overdue a").getFirst().getString("state"));
    assertEquals("overdue", health("a"));
    worker.complete(lease);
    expect("recovered a");
  }

  @Test
  @Tag("extended")
  void aSleepCountsOnlyForAJobsOwnValue() {
    limitQueue();
    worker.sleep(worker.start("own", ",'on_failure':{'overdue_after':'10m'}"), "30d");
    worker.sleep(worker.start("inherits", ""), "30d");
    hours(30 * 24);
    minutes(9);
    expect("overdue own");
    minutes(2);
    expect("overdue inherits");
  }

  @Test
  @Tag("extended")
  void aParentIsReportedInsteadOfItsChildren() {
    limitQueue();
    JsonObject parent = worker.start("parent", "");
    worker.children(parent, WORKER, "1", "2");
    worker.awaitChildren(parent);
    hours(3);
    expect("overdue parent");
  }

  @Test
  @Tag("extended")
  void aBacklogGivesAtMostOneDigestAnHourAndOnlyIfItHasGrown() {
    limitQueue();
    for (int i = 0; i < 120; i++) {
      create("j" + i, "'delay':'0s'" + WORKER);
    }
    minutes(11);
    assertEquals(120, expect("digest j0").getFirst().getInt("count"));
    create("later", "'delay':'0s'" + WORKER);
    minutes(55);
    expect();
    hours(48);
    assertEquals(121, expect("digest j0").getFirst().getInt("count"));
  }

  @Test
  @Tag("extended")
  void aDrainingBacklogOfOneScheduleRecoversOnce() {
    limitQueue();
    create("a", HOURLY + WORKER + ",'overlap_policy':'allow'");
    minutes(255);
    for (int i = 0; i < 4; i++) {
      completeOne();
      minutes(5);
    }
    expect("overdue a", "recovered a");
  }

  @Test
  @Tag("extended")
  void executionsThatReplaceEachOtherCountAsOneUntilAUserCancels() {
    create(
        "a", "'manual':true,'overlap_policy':'replace'" + WORKER + rule("'overdue_after':'50m'"));
    trigger();
    String second = trigger();
    worker.post("/jobs/a/executions/" + second + "/cancel", "");
    hours(5);
    trigger();
    trigger();
    expect();
    trigger();
    expect("overdue a");
  }

  private String trigger() {
    String due = http.send(202, "POST", "/jobs/a/trigger", "").getString("scheduled_at");
    minutes(20);
    return due;
  }
}
