package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.FIRST_RUN;
import static io.scheduleddb.web.GraphFixture.HOURLY;
import static io.scheduleddb.web.GraphFixture.after;
import static io.scheduleddb.web.GraphFixture.assertHas;
import static io.scheduleddb.web.GraphFixture.job;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.JsonText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests when dependent jobs run, and what they receive.
@Tag("extended")
final class DependencyUnblockingTest {
  private static final List<String> ALL = List.of("export", "report", "t1", "t2");

  private final GraphFixture jobs = new GraphFixture();
  private final KeyedClient admin = jobs.admin;
  private final ScriptedReceiver receiver = jobs.scheduler.receiver;

  @AfterEach
  void stop() {
    jobs.close();
  }

  @Test
  void oneTimeJobsRunOnceWithTheResultsOfTheirPredecessors() {
    jobs.diamond("'delay':'1m'");
    receiver.respondTo("t1", 200, " {\"rows\": 3}\n");
    receiver.respondTo("t2", 200, "{\"cut");
    assertEquals("export=scheduled t2=waiting t1=waiting report=waiting", jobs.states("t1"));
    assertHas("it is waiting for t1, t2", jobs.get("/jobs/report/explain?at=" + FIRST_RUN));

    jobs.advanceHours(1);

    assertHas(
        "'after':[{'job_id':'t1','outcome':'completed','result':{'rows': 3}},{'job_id':'t2','outcome':'completed','result':'{\\'cut'}]",
        jobs.body("report"));
    assertEquals(ALL, jobs.called());
    jobs.post(202, "/jobs/export/trigger", "");
    assertEquals(List.of("export"), jobs.called());

    jobs.create("late", after("t1", "report"));
    assertHas("'result':{'rows': 3}", jobs.body("late"));
  }

  @Test
  void aFailureSkipsWhatFollowsUntilItIsRedelivered() {
    jobs.diamond(HOURLY);
    jobs.create("alert", after("t1", "t2") + ",'after_outcome':'failed'");
    jobs.create("cleanup", after("report") + ",'after_outcome':'any'");
    receiver.respondTo("t2", 400, "no");
    jobs.advanceHours(1);
    assertEquals(List.of("alert", "cleanup", "export", "t1", "t2"), jobs.called());
    assertHas(
        "'code':'dependency','text':'skipped: predecessor \\'t2\\' failed'",
        jobs.get("/jobs/report/explain?at=" + FIRST_RUN));

    receiver.respondTo("t2", 200, "1");
    jobs.post(202, "/jobs/t2/executions/" + FIRST_RUN + "/redeliver", "");
    assertHas("'scheduled_at':'" + FIRST_RUN + "'", jobs.body("report"));
    assertEquals(List.of("report", "t2"), jobs.called());

    jobs.advanceHours(1);
    assertEquals(List.of("cleanup", "export", "report", "t1", "t2"), jobs.called());
    assertHas("no predecessor failed", jobs.get("/jobs/alert/executions"));
  }

  @Test
  void aBulkRedeliveryKeepsTheOrderOfTheGraph() {
    jobs.diamond("'delay':'1m'");
    receiver.respondTo("export", 400, null);
    jobs.advanceHours(1);
    assertEquals("export=failed t2=skipped t1=skipped report=skipped", jobs.states("report"));
    receiver.respondTo("export", 200, null);
    receiver.calls.clear();

    jobs.post(202, "/executions/redeliver?status=failed,skipped", "");

    assertEquals("report", receiver.calls.getLast().job().value());
    assertEquals(ALL, jobs.called());
    assertHas("'status':'completed'", jobs.get("/jobs/report"));
  }

  @Test
  void cancellingOrDeletingAPredecessorEndsItsDependents() {
    int number = 0;
    for (String schedule : List.of("'delay':'1h'", HOURLY, "'manual':true")) {
      for (boolean deletes : List.of(true, false)) {
        String id = "j" + number++;
        jobs.createAll(
            List.of(job(id, schedule), job(id + "b", after(id)), job(id + "c", after(id + "b"))));
        admin.expect(
            deletes ? 204 : 200,
            deletes ? "DELETE" : "POST",
            "/jobs/" + id + (deletes ? "" : "/cancel"),
            "");
        assertHas(
            deletes ? "was deleted" : "was cancelled", jobs.get("/jobs/" + id + "b/executions"));
        assertHas("was skipped", jobs.get("/jobs/" + id + "c/executions"));
      }
    }
    jobs.advanceHours(2);
    assertEquals(List.of(), jobs.called());
    assertHas("'total':0", jobs.get("/jobs?status=pending"));
  }

  @Test
  void aDeletedBranchIsReportedInEveryRunUntilItIsReplaced() {
    jobs.diamond(HOURLY);
    admin.expect(204, "DELETE", "/jobs/t2", "");
    jobs.create("t2", after("export"));
    jobs.advanceHours(1);
    assertEquals(List.of("export", "t1", "t2"), jobs.called());
    assertHas("was deleted", jobs.get("/jobs/report/executions/" + FIRST_RUN));

    admin.expect(200, "PUT", "/jobs/report", job("report", after("t1", "t2")));
    jobs.advanceHours(1);
    assertEquals(ALL, jobs.called());
  }

  @Test
  void aTriggerRunsWhatFollowsButNothingWaitsForOtherBranches() {
    jobs.diamond("'manual':true");
    jobs.create("next", after("t1"));
    jobs.post(202, "/jobs/t1/trigger", "");
    assertEquals(List.of("next", "t1"), jobs.called());
    assertEquals(
        "export=idle t2=idle t1=completed report=skipped next=completed", jobs.states("export"));
    assertHas("has no execution at this scheduled time", jobs.get("/jobs/report/executions"));

    jobs.post(202, "/jobs/export/trigger", "");
    assertEquals(List.of("export", "next", "report", "t1", "t2"), jobs.called());
    assertHas("'status':'pending'", jobs.get("/jobs/export"));
  }

  @Test
  void aPausedOneTimeJobWaitsAndARecurringJobMissesTheRunOnRequest() {
    jobs.diamond(HOURLY);
    jobs.createAll(List.of(job("a", "'delay':'1m'"), job("b", after("a") + ",'delay':'10m'")));
    jobs.post(200, "/jobs/t1/pause", "{'misfire_policy':'skip'}");
    jobs.post(200, "/jobs/b/pause", "");
    jobs.advanceHours(1);
    assertEquals("export=completed t2=completed t1=missed report=skipped", jobs.states("t1"));
    assertEquals(List.of("a", "export", "t2"), jobs.called());

    jobs.post(200, "/jobs/t1/resume", "");
    jobs.post(200, "/jobs/b/resume", "");
    assertEquals("a=completed b=scheduled", jobs.states("b"));
    jobs.advanceHours(1);
    assertEquals(List.of("b", "export", "report", "t1", "t2"), jobs.called());
  }

  @Test
  void aBackfillRunsTheWholeGraphForEachTime() {
    jobs.diamond("'cron_expression':'0 * * * *'");
    jobs.scheduler.callsTake("https://example.com/t1", Duration.ofSeconds(20));
    jobs.post(
        202,
        "/jobs/export/backfill",
        "{'from':'2026-01-02T00:00:00Z','to':'2026-01-02T03:00:00Z'}");
    jobs.scheduler.advance(Duration.ofMinutes(10));
    assertEquals(3, Collections.frequency(jobs.called(), "report"));
  }

  @Test
  void aThousandJobsFanOutAndIn() {
    List<String> ids = IntStream.range(0, 1_000).mapToObj(i -> "t" + i).toList();
    jobs.create("export", "'delay':'1m'");
    jobs.createAll(ids.stream().map(id -> job(id, after("export"))).toList());
    jobs.create("report", after(ids.toArray(String[]::new)));
    receiver.respondWith(200, "x".repeat(1_000));
    jobs.advanceHours(1);

    String body = jobs.body("report");
    assertEquals(1_000, body.split("'outcome':'completed'", -1).length - 1);
    assertHas("{'job_id':'t999','outcome':'completed','result_omitted':true}", body);
    assertEquals(1_002, jobs.called().size());
  }

  @Test
  void aSimulationAssumesThatThePredecessorsCompleteOnTime() {
    jobs.diamond(HOURLY);
    String period = "'from':'2026-01-02T03:30:00Z','to':'2026-01-02T05:30:00Z'";
    String job = job("new", after("t1", "t2") + ",'delay':'5m'," + period);
    String simulation = admin.expect(200, "POST", "/simulate", job).body();
    assertHas("\"after\":[\"t1\",\"t2\"]", simulation);
    assertHas("\"called_at\":[\"2026-01-02T05:05:00.000Z\"]", simulation);
    admin.expect(
        200, "POST", "/simulate", job("new", "'manual':true," + period), "'occurrences':[]");
  }

  @Test
  void aLongChainIsSkippedToItsEnd() {
    jobs.create("j0", "'delay':'1h'");
    jobs.createAll(
        IntStream.range(0, 1_000)
            .mapToObj(i -> job("j" + (1_000 - i), after("j" + (999 - i))))
            .toList());
    admin.expect(409, "PUT", "/jobs/j0", job("j0", after("j1000")), "j0 after j1000 after j999");
    jobs.post(200, "/jobs/j0/cancel", "");
    assertHas("'total':1000", jobs.get("/jobs?status=failed&limit=1"));
  }

  @Test
  void workersGetResultsAndTriggerPayloads() {
    admin.expect(
        201, "POST", "/jobs", "{'id':'a','manual':true,'queue':'q','handler':'h','payload':1}");
    admin.expect(201, "POST", "/jobs", "{'id':'b','after':['a'],'queue':'q','handler':'h'}");
    jobs.post(202, "/jobs/a/trigger", "{'payload':{'day':2}}");
    String poll = "{'handlers':['h'],'wait':'0s'}";
    String lease = admin.expect(200, "POST", "/queues/q/leases", poll).body();
    assertHas("\"data\":{\"day\":2}", lease);
    jobs.post(
        200,
        "/leases/" + lease.replaceFirst(".*?\"token\":\"([^\"]+)\".*", "$1") + "/complete",
        "{'result':[7]}");
    admin.expect(
        200,
        "POST",
        "/queues/q/leases",
        poll,
        "'after':[{'job_id':'a','outcome':'completed','result':[7]}]");
  }

  @Test
  void aTriggerPayloadAppliesToItsExecutionOnly() {
    jobs.create(
        "a", "'manual':true,'payload':'usual','retry':{'initial_backoff':'1m','jitter':'none'}");
    receiver.respondTo("a", 503, null);
    String due = JsonText.MILLIS.format(jobs.scheduler.now());
    KeyedClient trigger = admin.issue("'scopes':['trigger']");
    trigger.expect(202, "POST", "/jobs/a/trigger", "{'payload':'special'}");
    receiver.respondTo("a", 200, null);
    jobs.advanceHours(1);
    assertHas("'attempt':2,'data':'special'", jobs.body("a"));
    jobs.post(202, "/jobs/a/executions/" + due + "/redeliver", "");
    assertHas("'attempt':3,'data':'special'", jobs.body("a"));
    assertHas("special", jobs.get("/jobs/a/executions/" + due));
    jobs.post(202, "/jobs/a/trigger", "");
    assertHas("'data':'usual'", jobs.body("a"));

    jobs.create("scheduled", HOURLY);
    trigger.expect(403, "POST", "/jobs/scheduled/trigger", "{'payload':1}");
    jobs.create("get", "'manual':true,'webhook_method':'GET'");
    admin.expect(400, "POST", "/jobs/get/trigger", "{'payload':1}", "/payload");
  }
}
