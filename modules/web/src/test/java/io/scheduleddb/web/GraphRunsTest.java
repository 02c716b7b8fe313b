package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.FIRST_RUN;
import static io.scheduleddb.web.GraphFixture.HOURLY;
import static io.scheduleddb.web.GraphFixture.after;
import static io.scheduleddb.web.GraphFixture.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Triggered runs, failure jobs and repeated runs.
@Tag("extended")
class GraphRunsTest {
  private final GraphFixture graph = new GraphFixture();

  @AfterEach
  void close() {
    graph.close();
  }

  private void worker(String id, String fields) {
    graph.post(
        201, "/jobs", "{'id':'%s','queue':'%s','handler':'run',%s}".formatted(id, id, fields));
  }

  /// Leases an execution of a job and reports on it. Returns false if none was waiting.
  private boolean work(String id, String action, String report) {
    graph.scheduler.advance(Duration.ofSeconds(2));
    Matcher token =
        Pattern.compile("\"token\":\"([^\"]+)")
            .matcher(
                graph
                    .admin
                    .expect(
                        200,
                        "POST",
                        "/queues/" + id + "/leases",
                        "{'handlers':['run'],'wait':'0s'}")
                    .body());
    if (!token.find()) {
      return false;
    }
    graph.post(200, "/leases/" + token.group(1) + "/" + action, report);
    return true;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'priority':5|4",
        "'overlap_policy':'skip'|4",
        "'overlap_policy':'queue'|4",
        "'triggered_runs':'skip','misfire_policy':'fire_last'|1"
      })
  void triggeredRunsWaitUnlessThePolicyIsExplicit(String fields, int runs) {
    graph.create("charge", "'manual':true");
    graph.create("pack", after("charge"));
    worker("ship", after("pack") + "," + fields);
    // Neither kind of update makes a default explicit, or loses an explicit policy.
    graph.admin.expect(200, "PATCH", "/jobs/ship", "{'name':'Ship'}");
    graph.admin.expect(200, "PUT", "/jobs/ship", graph.get("/jobs/ship"));
    for (int i = 0; i < 4; i++) {
      graph.post(202, "/jobs/charge/trigger", "");
      graph.scheduler.advance(Duration.ofSeconds(5));
    }
    assertFalse(graph.get("/executions?status=waiting").contains("capacity"));
    assertTrue(work("ship", "fail", "{}"));
    assertEquals(runs, IntStream.range(0, 6).filter(_ -> work("ship", "complete", "{}")).count());
  }

  private void alertingChain() {
    worker("fetch", "'delay':'0s'");
    graph.create("store", after("fetch"));
    graph.create("page", after("store") + ",'after_outcome':'upstream_failed'");
    graph.create("ticket", after("page"));
    graph.create("direct", after("fetch") + ",'after_outcome':'failed'");
    graph.create("narrow", after("store") + ",'after_outcome':'failed'");
  }

  @Test
  void failureJobsReceiveTheError() {
    alertingChain();
    work("fetch", "fail", "{'error':'disk full','final':true}");
    graph.advanceHours(1);
    assertHas("'outcome':'failed','error':'disk full'}", graph.body("direct"));
    assertHas(
        "{'job_id':'store','outcome':'skipped','error':'disk full','failed_job_id':'fetch'}",
        graph.body("page"));
    assertEquals(List.of("direct", "page", "ticket"), graph.called());
  }

  @Test
  void aSuccessfulGraphHasNoFailedJob() {
    alertingChain();
    work("fetch", "complete", "{}");
    graph.advanceHours(1);
    assertEquals(List.of("store"), graph.called());
    assertHas("'jobs':[]", graph.get("/jobs?status=failed"));
  }

  @ParameterizedTest
  @ValueSource(strings = {HOURLY, "'timestamp':'" + FIRST_RUN + "'"})
  void aRedeliveryCanRepeatTheWholeRun(String schedule) {
    graph.diamond(schedule);
    graph.advanceHours(1);
    List<String> all = graph.called();
    String redeliver = "/jobs/export/executions/" + FIRST_RUN + "/redeliver";
    graph.post(202, redeliver, "");
    graph.scheduler.advance(Duration.ofSeconds(5));
    assertEquals(List.of("export"), graph.called());
    graph.post(202, redeliver, "{'include_dependents':true}");
    graph.scheduler.advance(Duration.ofSeconds(5));
    assertEquals("report", graph.scheduler.receiver.calls.getLast().job().name());
    assertEquals(all, graph.called());
  }

  @Test
  void aBackfillAndALaterJobCanRepeatTheirDependents() {
    graph.diamond(HOURLY);
    graph.advanceHours(2);
    List<String> all = graph.called();
    graph.post(
        202,
        "/jobs/export/backfill",
        "{'from':'" + FIRST_RUN + "','include_completed':true,'include_dependents':true}");
    graph.scheduler.advance(Duration.ofSeconds(5));
    assertEquals(all, graph.called());
    graph.post(
        202, "/jobs/t1/executions/" + FIRST_RUN + "/redeliver", "{'include_dependents':true}");
    graph.scheduler.advance(Duration.ofSeconds(5));
    assertEquals(List.of("report", "t1"), graph.called());
  }

  @Test
  void aRunThatIsStillOpenIsNotRepeated() {
    graph.create("export", HOURLY);
    worker("load", after("export"));
    graph.advanceHours(1);
    graph.post(
        409, "/jobs/export/executions/" + FIRST_RUN + "/redeliver", "{'include_dependents':true}");
  }

  @Test
  void aTriggeredRunDoesNotWaitOutALongBackoff() {
    graph.create("charge", "'manual':true");
    graph.create(
        "ship",
        after("charge") + ",'retry':{'max_attempts':14,'multiplier':3,'max_backoff':'24h'}");
    graph.scheduler.receiver.respondTo("ship", 503, "");
    graph.post(202, "/jobs/charge/trigger", "");
    graph.advanceHours(10);
    graph.called();
    graph.scheduler.receiver.respondTo("ship", 200, "");
    graph.post(202, "/jobs/charge/trigger", "");
    graph.scheduler.advance(Duration.ofSeconds(5));
    assertEquals(List.of("charge", "ship", "ship"), graph.called());
  }

  @Test
  void aRepeatedRunWaitsForItsFirstJobWhenAnotherIsCancelled() {
    worker("export", HOURLY);
    graph.create("load", after("export"));
    graph.create("tidy", after("export") + ",'after_outcome':'any'");
    graph.advanceHours(1);
    work("export", "complete", "{}");
    graph.called();
    graph.post(
        202, "/jobs/export/executions/" + FIRST_RUN + "/redeliver", "{'include_dependents':true}");
    graph.post(200, "/jobs/load/cancel", "");
    assertEquals(List.of(), graph.called());
    work("export", "complete", "{}");
    assertEquals(List.of("tidy"), graph.called());
  }

  @Test
  void aPausedDependentCountsAsOpen() {
    graph.create("export", "'timestamp':'" + FIRST_RUN + "'");
    worker("load", after("export"));
    graph.advanceHours(1);
    graph.post(200, "/jobs/load/pause", "");
    graph.post(
        409, "/jobs/export/executions/" + FIRST_RUN + "/redeliver", "{'include_dependents':true}");
  }

  @Test
  void theFailureOfAFormerPredecessorIsForgotten() {
    alertingChain();
    work("fetch", "fail", "{'final':true}");
    graph.advanceHours(1);
    graph.called();
    graph.create("later", "'delay':'9h'");
    graph.admin.expect(200, "PATCH", "/jobs/page", "{" + after("later") + "}");
    graph.advanceHours(1);
    assertEquals(List.of(), graph.called());
  }

  @Test
  void aRestrictedKeyCannotReachOtherJobsThroughTheGraph() {
    graph.create("export", HOURLY + ",'queue':'own'");
    graph.advanceHours(1);
    KeyedClient team = graph.admin.issue("'scopes':['read','write','trigger'],'queues':['own']");
    String redeliver = "/jobs/export/executions/" + FIRST_RUN + "/redeliver";
    team.expect(403, "POST", redeliver, "{'include_dependents':true}");
    team.expect(
        403,
        "POST",
        "/jobs/export/backfill",
        "{'from':'" + FIRST_RUN + "','include_dependents':true}");
    team.expect(
        403,
        "POST",
        "/jobs",
        GraphFixture.job(
            "page", after("export") + ",'queue':'own','after_outcome':'upstream_failed'"));
    team.expect(202, "POST", redeliver, "{'resume':true}");
  }

  @Test
  void aQueuedTriggerKeepsTheRetryOfAnotherPayload() {
    worker("a", "'manual':true,'overlap_policy':'queue','retry':{'until_next_execution':true}");
    graph.post(202, "/jobs/a/trigger", "{'payload':1}");
    work("a", "fail", "{'retry_after':'30m'}");
    graph.post(202, "/jobs/a/trigger", "{'payload':2}");
    graph.advanceHours(1);
    assertEquals(2, IntStream.range(0, 3).filter(_ -> work("a", "complete", "{}")).count());
  }

  @Test
  void aChosenPolicyKeepsItsAttemptsUntilTheNextExecution() {
    worker("a", HOURLY + ",'retry':{'max_attempts':8,'multiplier':1,'until_next_execution':true}");
    graph.advanceHours(1);
    assertEquals(8, IntStream.range(0, 10).filter(_ -> work("a", "fail", "{}")).count());
  }
}
