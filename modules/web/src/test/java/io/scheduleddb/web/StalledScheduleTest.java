package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A schedule that stops is reported without any setting but `on_failure`.
class StalledScheduleTest extends HealthFixture {
  /// Like the default policy, which the test server limits to five attempts.
  private static final String RETRIES =
      ",'retry':{'max_attempts':30,'max_backoff':'12h','until_next_execution':true}";

  /// Leaves out the reports of dropped times, which a stalled schedule sends too.
  @Override
  List<JsonObject> received() {
    return super.received().stream()
        .filter(body -> !body.getString("event", "").equals("missed"))
        .toList();
  }

  @Test
  void aMissingWorkerIsReportedOnceAfterAnHour() {
    create("a", NIGHTLY + WORKER + RULE);
    minutes(119);
    expect();
    assertEquals("healthy", health("a"));

    minutes(1);
    JsonObject body = expect("overdue a").getFirst();
    assertEquals(
        "a (handler h, queue q) is overdue: its execution of 2026-01-02T05:00:00.000Z is waiting for a worker with the handler \"h\"",
        body.getString("text"));
    assertEquals("'waiting' 'worker' -", HttpWorker.at(body, "/state", "/waiting_for", "/outcome"));
    assertEquals(
        "'no_worker' '2026-01-02T05:00:00.000Z' -",
        HttpWorker.at(
            http.get("/jobs/a"), "/health/reason", "/health/since", "/consecutive_failures"));

    hours(14 * 24);
    expect();
    work();
    expect("recovered a");
    assertEquals("healthy", health("a"));
  }

  @ParameterizedTest
  @Tag("extended")
  @ValueSource(strings = {"skip", "queue", "replace", "allow"})
  void aFrequentJobIsReportedUnderEveryOverlapPolicy(String policy) {
    create("a", "'interval':'PT10M','overlap_policy':'" + policy + "'" + WORKER + RULE);
    minutes(72);
    expect("overdue a");
    hours(3);
    work();
    expect("recovered a");
  }

  @Test
  void healthNeedsNoRuleAndALaterRuleLearnsOfIt() {
    create("a", NIGHTLY + WORKER);
    hours(3);
    assertEquals("no_worker", health("a"));
    http.send(200, "PATCH", "/jobs/a", "{" + RULE.substring(1) + "}");
    minutes(1);
    expect("overdue a");
  }

  @Test
  void failingAttemptsAreReportedAfterAnHourAndAgainWhenTheyEnd() {
    respond("a", 503);
    create("a", NIGHTLY + WEBHOOK + RETRIES + RULE);
    minutes(121);
    assertHas("the last error was: HTTP 503", expect("overdue a").getFirst().getString("text"));
    assertEquals("failing", health("a"));
    hours(72);
    expect("failed a");
    respond("a", 200);
    hours(24);
    expect("recovered a");
  }

  @Test
  @Tag("extended")
  void triggersThatReplaceFailingExecutionsDoNotHideThem() {
    respond("a", 503);
    create("a", "'manual':true,'pause_after_failures':3" + RETRIES + WEBHOOK + RULE);
    for (int i = 0; i < 8; i++) {
      http.send(202, "POST", "/jobs/a/trigger", "");
      minutes(20);
    }
    expect("overdue a");
    assertEquals(
        "'pending' -", HttpWorker.at(http.get("/jobs/a"), "/status", "/consecutive_failures"));
  }

  @Test
  void retriesThatTheNextTimeEndsHaveFailedButDoNotCountTowardAPause() {
    create("a", NIGHTLY + WORKER + RETRIES + RULE + ",'pause_after_failures':2");
    hours(1);
    JsonObject lease = null;
    for (int i = 0; i < 6; i++) {
      lease = worker.take();
      http.report(200, lease, "fail", "{}");
      minutes(5);
    }
    hours(24);
    assertEquals("failed", http.execution(lease).getString("outcome"));
    expect("overdue a", "failed a");

    worker.fail(worker.take());
    assertEquals("pending", worker.status("a"));
    hours(24);
    worker.fail(worker.take());
    expect("paused a");
    assertEquals("paused", health("a"));
  }

  @Test
  @Tag("extended")
  void aFailedRedeliveryOfEndedRetriesCountsTowardAPause() {
    create("a", NIGHTLY + WORKER + RETRIES + ",'pause_after_failures':2");
    hours(1);
    JsonObject lease = null;
    for (int i = 0; i < 6; i++) {
      lease = worker.take();
      http.report(200, lease, "fail", "{}");
      minutes(5);
    }
    hours(24);
    JsonObject next = worker.take();
    http.report(200, next, "release", "{}");
    String executions = "/jobs/a/executions/";
    http.send(200, "POST", executions + next.getString("scheduled_at") + "/cancel", "");
    http.send(202, "POST", executions + lease.getString("scheduled_at") + "/redeliver", "");
    minutes(1);
    worker.fail(worker.take());
    assertEquals("pending", worker.status("a"));

    hours(24);
    worker.fail(worker.take());
    assertEquals("paused", worker.status("a"));
  }

  @Test
  @Tag("extended")
  void afterCountsTheLostTimes() {
    create("a", NIGHTLY + WORKER + rule("'after':3"));
    create("b", "'fixed_delay':'20h'" + WORKER + rule("'after':4"));
    hours(48);
    expect();
    assertEquals("no_worker", health("a"));
    hours(2);
    expect("overdue a");
    hours(31);
    expect("overdue b");
  }

  @Test
  @Tag("extended")
  void aPausedQueueIsReportedWithItsReasonOnceATimeIsLost() {
    create("a", NIGHTLY + WORKER + RULE);
    worker.post("/queues/q/pause", "{'reason':'migration'}");
    for (int i = 0; i < 48; i++) {
      minutes(30);
      work();
    }
    expect();
    minutes(62);
    assertHas(
        "queue \"q\", which is paused: migration",
        expect("overdue a").getFirst().getString("text"));
  }

  @Test
  void anExecutionThatHasWaitedADayIsReportedUnlessItsJobSetsALimit() {
    String monthly = "'cron_expression':'0 5 2 * *','queue':'q'" + WEBHOOK;
    create("a", monthly + RULE);
    create("own", monthly + rule("'overdue_after':'3d'"));
    create("none", monthly + rule("'overdue_after':'none'"));
    worker.post("/queues/q/pause", "");
    minutes(25 * 60 - 1);
    expect();
    minutes(2);
    expect("overdue a");
    hours(47);
    assertEquals(
        List.of("blocked", "healthy", "healthy"),
        List.of(health("a"), health("own"), health("none")));
    hours(20 * 24);
    expect("overdue own");
    assertEquals("healthy", health("none"));
  }

  @Test
  @Tag("extended")
  void eachDayOfAManualJobCountsTowardAfter() {
    create("a", "'manual':true" + WORKER + rule("'after':3"));
    worker.post("/queues/q/pause", "");
    http.send(202, "POST", "/jobs/a/trigger", "");
    hours(47);
    expect();
    assertEquals("blocked", health("a"));
    hours(2);
    expect("overdue a");
  }

  @Test
  @Tag("extended")
  void theDayOfADependentBeginsWhenItIsUnblocked() {
    create("a", "'cron_expression':'0 5 2 * *'" + WEBHOOK);
    create("b", "'after':['a'],'delay':'1h','queue':'paused'" + WEBHOOK + RULE);
    create("slow", "'cron_expression':'0 5 2 * *'" + WORKER);
    create("c", "'after':['slow'],'queue':'paused'" + WEBHOOK + RULE);
    worker.post("/queues/paused/pause", "");
    hours(1);
    worker.sleep(worker.take(), "10h");
    hours(10);
    work();
    minutes(15 * 60 - 2);
    expect();
    minutes(4);
    expect("overdue b");
    minutes(9 * 60 - 4);
    expect();
    minutes(4);
    expect("overdue c");
  }

  @Test
  @Tag("extended")
  void aRenamedHandlerIsReportedAlthoughItsWorkerKeepsItsName() {
    create("a", NIGHTLY + WORKER + RULE);
    hours(1);
    work();
    hours(23);
    for (int i = 0; i < 14; i++) {
      create("mail" + i, "'delay':'0s','queue':'q','handler':'mail','heartbeat_timeout':'1h'");
      JsonObject lease =
          http.send(
                  200,
                  "POST",
                  "/queues/q/leases",
                  "{'worker':'w 1','handlers':['mail'],'wait':'0s'}")
              .getJsonArray("leases")
              .getJsonObject(0);
      minutes(10);
      worker.complete(lease);
    }
    expect("overdue a");
  }

  @Test
  @Tag("extended")
  void aWorkerThatIsBusyWithAnotherHandlerIsNoIncidentEvenIfADeploymentFollows() {
    create(
        "long",
        "'delay':'0s','queue':'q','handler':'import','work_timeout':'9h','heartbeat_timeout':'1h'");
    JsonObject lease =
        http.send(
                200,
                "POST",
                "/queues/q/leases",
                "{'worker':'w 1','handlers':['import','h'],'wait':'0s'}")
            .getJsonArray("leases")
            .getJsonObject(0);
    create("a", HOURLY + WORKER + RULE);
    for (int i = 0; i < 8; i++) {
      minutes(30);
      http.report(200, lease, "heartbeat", "{}");
    }
    worker.complete(lease);
    minutes(10);
    expect();
    hours(1);
    expect("overdue a");
  }

  @Test
  @Tag("extended")
  void aSleepIsHealthyUntilNoWorkerResumesIt() {
    create("a", HOURLY + WORKER + RULE);
    hours(1);
    worker.sleep(worker.take(), "5h");
    minutes(355);
    expect();
    minutes(10);
    expect("overdue a");
  }

  @Test
  @Tag("extended")
  void endlessSnoozingIsReported() {
    create("a", HOURLY + WORKER + RULE);
    hours(1);
    for (int i = 0; i < 14; i++) {
      http.report(200, worker.take(), "suspend", "{'delay':'10m'}");
      minutes(10);
    }
    assertHas("is still snoozing", expect("overdue a").getFirst().getString("text"));
  }

  @Test
  @Tag("extended")
  void endlessReleasingIsReported() {
    create("a", HOURLY + WORKER + RULE);
    hours(1);
    for (int i = 0; i < 14; i++) {
      http.report(200, worker.take(), "release", "{'delay':'10m'}");
      minutes(10);
    }
    expect("overdue a");
  }

  @Test
  @Tag("extended")
  void failuresBetweenStepsAreProgress() {
    create(
        "a",
        NIGHTLY
            + WORKER
            + RULE
            + ",'retry':{'max_attempts':3,'initial_backoff':'20m','max_backoff':'20m'}");
    hours(1);
    for (int i = 0; i < 6; i++) {
      JsonObject lease = worker.take();
      http.report(200, lease, "step", "{'name':'s" + i + "'}");
      http.report(200, lease, "fail", "{'step':'s" + (i + 1) + "'}");
      minutes(30);
    }
    expect();
  }

  @Test
  @Tag("extended")
  void childrenAreHealthyWhileTheyMakeProgress() {
    create("a", HOURLY + WORKER + RULE);
    hours(1);
    JsonObject parent = worker.take();
    worker.children(parent, WORKER, "1", "2", "3", "4", "5", "6");
    worker.awaitChildren(parent);
    for (int i = 0; i < 5; i++) {
      minutes(40);
      completeOne();
    }
    expect();
    minutes(65);
    assertHas("is waiting for its child", expect("overdue a").getFirst().getString("text"));
  }

  @Test
  @Tag("extended")
  void aStalledPredecessorIsReportedOncePerDestination() {
    create("a", NIGHTLY + WORKER);
    create("b", "'after':['a']" + WEBHOOK + RULE);
    create("c", "'after':['b']" + WEBHOOK + RULE);
    create("cleanup", "'after':['a'],'after_outcome':'failed'" + WEBHOOK + RULE);
    hours(72);
    expect("overdue b");
    assertEquals(List.of("blocked", "healthy"), List.of(health("c"), health("cleanup")));
    work();
    expect("recovered b");
    assertEquals("healthy", health("c"));
  }

  @Test
  @Tag("extended")
  void aPausedJobIsQuietAndItsHourRestartsAtTheResume() {
    create("a", NIGHTLY + WORKER + RULE);
    hours(1);
    http.report(200, worker.take(), "fail", "{}");
    worker.post("/jobs/a/pause", "");
    hours(10);
    worker.post("/jobs/a/resume", "");
    minutes(58);
    expect();
    minutes(3);
    expect("overdue a");
  }

  @Test
  @Tag("extended")
  void workCanCatchUpAfterAnOutage() {
    create("a", NIGHTLY + WORKER + RULE);
    minutes(61);
    scheduler.outage(Duration.ofHours(3));
    minutes(4);
    expect();
    minutes(2);
    expect("overdue a");
  }

  @Test
  @Tag("extended")
  void slowCallsThatOverlapAreHealthy() {
    scheduler.callsTake("https://example.com/", Duration.ofMinutes(8));
    create("a", "'interval':'PT5M','timeout':'10m'" + WEBHOOK + RULE);
    hours(4);
    expect();
  }

  @Test
  @Tag("extended")
  void aJoinThatLosesOnePredecessorWarnsAndIsReported() {
    create("a", HOURLY + WEBHOOK + RULE);
    create("b", "'after':['a']" + WEBHOOK + RULE);
    create("join", "'after':['a','b']" + WEBHOOK + RULE);
    assertHas("the schedule of job join ends", worker.warning(200, "/jobs/b/cancel"));
    hours(5);
    expect("overdue join");
  }

  @Test
  @Tag("extended")
  void aDependentIsReportedBehindARootThatKeepsFailingOrSkipsNothing() {
    respond("a", 400);
    create("a", HOURLY + WEBHOOK);
    create("b", "'after':['a']" + WEBHOOK + RULE);
    hours(1);
    expect();
    hours(2);
    expect("overdue b");
    create("c", "'fixed_delay':'1h'" + WORKER);
    create("d", "'after':['c']" + WEBHOOK + RULE);
    hours(3);
    expect("overdue d");
  }

  @Test
  @Tag("extended")
  void leasesThatExpireAfterTheirReplacementAreFailures() {
    respond("a", 202);
    create(
        "a",
        "'interval':'PT30M','completion':'callback','overlap_policy':'replace'" + WEBHOOK + RULE);
    hours(5);
    expect("overdue a");
    assertEquals("failing", health("a"));
  }

  @ParameterizedTest
  @Tag("extended")
  @ValueSource(strings = {"PT1H", "PT5M"})
  void aBacklogAtTheCallRateHidesNeitherTheScheduleNorItsReport(String interval) {
    http.send(201, "PUT", "/namespaces/t", "{'call_rate':{'starts':2,'per':'1h'}}");
    for (int i = 0; i < 30; i++) {
      http.send(201, "POST", "/namespaces/t/jobs", "{'delay':'0s'" + WEBHOOK + "}");
    }
    http.send(
        201,
        "PUT",
        "/namespaces/t/jobs/a",
        "{'interval':'" + interval + "'" + WEBHOOK + RULE + "}");
    hours(3);
    expect("overdue a");
  }

  @Test
  @Tag("extended")
  void aStallEndsWhenItsExecutionContinuesOrIsCancelled() {
    create("a", NIGHTLY + WORKER + RULE);
    create("b", "'manual':true,'queue':'q','handler':'other'");
    String due = http.send(202, "POST", "/jobs/b/trigger", "").getString("scheduled_at");
    hours(3);
    expect("overdue a");
    assertEquals("no_worker", health("b"));

    worker.sleep(worker.take(), "5h");
    worker.post("/jobs/b/executions/" + due + "/cancel", "");
    minutes(2);
    assertEquals(List.of("healthy", "healthy"), List.of(health("a"), health("b")));
    hours(5);
    work();
    expect("recovered a");
  }
}
