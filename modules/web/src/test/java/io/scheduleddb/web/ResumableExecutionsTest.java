package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests steps, waits and children through the HTTP API.
@Tag("extended")
final class ResumableExecutionsTest {
  private static final String GROUP = "{'children':'g'}";
  private final HttpWorker worker = new HttpWorker(KeyedClient.administrator());

  @AfterEach
  void stop() {
    worker.client().close();
  }

  private List<JsonObject> poll() {
    return worker.poll(",'resumable':true,'max':100");
  }

  private JsonObject take() {
    List<JsonObject> leases = poll();
    assertEquals(1, leases.size(), leases::toString);
    return leases.getFirst();
  }

  private JsonObject start(String fields) {
    worker.create("p.1", fields);
    return take();
  }

  private static String children(int count, String fields) {
    return IntStream.range(0, count)
        .mapToObj(
            i -> "{'key':'k%d','queue':'q','handler':'h','payload':%d%s}".formatted(i, i, fields))
        .collect(Collectors.joining(",", "{'name':'g','jobs':[", "]}"));
  }

  private JsonObject fanOut(int count, String wait) {
    JsonObject parent = start("");
    worker.report(200, parent, "children", children(count, ""));
    worker.report(200, parent, "suspend", wait);
    return parent;
  }

  private JsonObject steps(JsonObject lease) {
    return worker.get(HttpWorker.path(lease) + "/steps");
  }

  private JsonObject results(JsonObject lease, String query) {
    return worker.get("/leases/" + lease.getString("token") + "/children?name=g" + query);
  }

  private void redeliver(int status, JsonObject lease, String body) {
    worker.advance(1);
    worker.send(status, "POST", HttpWorker.path(lease) + "/redeliver", body);
    worker.advance(1);
  }

  @Test
  void aSleepKeepsTheStepsAndTheAttemptThroughAPauseAndAMisfireLimit() {
    JsonObject first =
        start(",'misfire_max_age':'20s','misfire_policy':'skip','retry':{'max_age':'30s'}");
    assertEquals(
        "true 1",
        at(worker.report(200, first, "step", "{'name':'a','result':1}"), "/applied", "/result"));
    assertEquals(
        "false 1",
        at(worker.report(200, first, "step", "{'name':'a','result':2}"), "/applied", "/result"));
    worker.report(409, first, "suspend", "{'name':'a','delay':'1m'}");
    assertTrue(
        worker.report(200, first, "suspend", "{'name':'s','delay':'1m'}").getBoolean("applied"));
    assertFalse(
        worker.report(200, first, "suspend", "{'name':'s','delay':'1m'}").getBoolean("applied"));
    worker.report(409, first, "complete", "");
    assertEquals("'waiting' 'sleep'", at(worker.execution(first), "/state", "/waiting_for"));
    assertEquals("[]", at(worker.get("/jobs/p.1/executions"), "/executions/0/attempts"));
    worker.send(409, "PATCH", "/jobs/p.1", "{'handler':'other'}");
    worker.send(200, "POST", "/jobs/bulk?queue=q", "{'action':'retry'}");
    worker.send(200, "POST", "/jobs/p.1/pause", "");
    worker.advance(59);
    assertEquals(List.of(), poll());
    worker.advance(1);
    worker.send(200, "POST", "/jobs/p.1/resume", "");
    worker.send(200, "PATCH", "/jobs/p.1", "{'concurrency_key':'moved'}");
    worker.advance(1);
    assertEquals(List.of(), worker.poll(""), "this worker would repeat the step");
    assertEquals(
        "'h' 1",
        at(worker.get("/queues/q?explain=true"), "/handlers/0/handler", "/handlers/0/waiting"));
    JsonObject second = take();
    assertEquals("1 1 true", at(second, "/attempt", "/steps/0/result", "/steps/1/done"));
    worker.report(409, first, "suspend", "{'name':'s','delay':'1m'}");
    worker.report(200, second, "fail", "");
    worker.advance(3);
    assertEquals(List.of(), worker.poll(""));
    worker.report(200, take(), "complete", "");
    assertEquals("'a' -", at(steps(first), "/steps/0/name", "/steps/0/result"));
    redeliver(202, first, "");

    assertEquals("[] 1", at(steps(first), "/steps", "/restarts"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"oldest", "fair"})
  void aParentAndItsChildrenShareOneSlotAndOneKey(String order) {
    worker.send(
        201, "PUT", "/queues/q", "{'concurrency':1,'key_concurrency':1,'order':'" + order + "'}");
    JsonObject parent = start(",'concurrency_key':'t'");
    worker.report(200, parent, "children", children(2, ",'concurrency_key':'t'"));
    assertEquals(
        "false true 3",
        at(
            worker.report(200, parent, "children", children(3, ",'concurrency_key':'t'")),
            "/jobs/1/created",
            "/jobs/2/created",
            "/total"));
    worker.report(200, parent, "suspend", GROUP);

    for (int i = 0; i < 3; i++) {
      worker.advance(1);
      JsonObject child = take();
      assertEquals(
          "'p.1' 'k" + i + "'", at(worker.execution(child), "/parent/job_id", "/parent/key"));
      worker.report(200, child, "complete", "{'result':['" + "x".repeat(2_000) + "'," + i + "]}");
    }
    JsonObject resumed = take();
    assertEquals("true 3", at(resumed, "/steps/0/done", "/steps/0/completed"));
    assertEquals(
        3,
        worker.get("/jobs?parent=" + parent.getString("webhook_id")).getJsonArray("jobs").size());
    worker.report(409, resumed, "children", children(4, ""));
    JsonObject last =
        results(resumed, "&cursor=" + results(resumed, "&limit=2").getString("next_cursor"));
    assertEquals("'k2' 2 -", at(last, "/children/0/key", "/children/0/result/1", "/next_cursor"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cancel", "delete", "execution"})
  void cancellingAParentReachesAllDescendants(String how) {
    JsonObject parent = fanOut(300, GROUP);
    JsonObject child = worker.take();
    worker.report(200, child, "children", children(2, ""));
    worker.report(200, child, "suspend", GROUP);
    JsonObject running = worker.take();
    switch (how) {
      case "delete" -> worker.send(204, "DELETE", "/jobs/p.1", "");
      case "cancel" -> worker.send(200, "POST", "/jobs/p.1/cancel", "");
      default -> worker.send(200, "POST", HttpWorker.path(parent) + "/cancel", "");
    }
    worker.advance(1);
    assertEquals(List.of(), poll());
    assertEquals("2", at(steps(child), "/steps/0/cancelled"));
    assertEquals("'cancelled'", at(worker.report(200, running, "step", "{'name':'a'}"), "/stop"));
    worker.report(409, running, "children", children(1, ""));
    assertEquals(
        "'cancelled'", at(worker.report(200, running, "suspend", "{'delay':'1s'}"), "/outcome"));
  }

  @Test
  void oneRequestRepeatsTheFailedAndTimedOutChildrenAndResumes() {
    JsonObject parent = fanOut(4, "{'children':'g','timeout':'10s'}");
    worker.report(200, worker.take(), "complete", "");
    worker.report(200, worker.take(), "fail", "{'final':true}");
    JsonObject cancelled = worker.take();
    worker.send(409, "POST", "/jobs/" + cancelled.getString("job_id") + "/trigger", "");
    worker.send(200, "POST", "/jobs/" + cancelled.getString("job_id") + "/cancel", "");
    worker.report(200, cancelled, "fail", "");
    worker.advance(10);
    JsonObject resumed = take();
    assertEquals(
        "true 1 1 1",
        at(
            resumed,
            "/steps/0/timed_out",
            "/steps/0/open",
            "/steps/0/failed",
            "/steps/0/cancelled"));
    assertEquals("-", at(results(resumed, ""), "/children/3/outcome"));
    worker.report(200, resumed, "fail", "{'final':true}");
    redeliver(202, parent, "{'failed_children':true}");
    List<JsonObject> repeated = worker.poll(",'max':10");
    assertEquals(
        List.of(1, 3), repeated.stream().map(lease -> lease.getInt("data")).sorted().toList());
    worker.report(200, take(), "suspend", GROUP);
    assertEquals(List.of(), poll());
    repeated.forEach(child -> worker.report(200, child, "complete", ""));
    assertEquals(
        "false 3 1", at(take(), "/steps/0/timed_out", "/steps/0/completed", "/steps/0/cancelled"));
  }

  @Test
  void aRestartWaitsForOpenChildrenAndThenCreatesNewOnes() {
    JsonObject parent = start("");
    String id = at(worker.report(200, parent, "children", children(1, "")), "/jobs/0/id");
    worker.report(200, parent, "fail", "{'final':true}");
    redeliver(409, parent, "{'restart':true}");
    worker.report(200, take(), "complete", "");
    redeliver(202, parent, "{'restart':true}");
    JsonObject again = take();
    assertEquals("[] 1", at(again, "/steps", "/restarts"));
    assertNotEquals(id, at(worker.report(200, again, "children", children(1, "")), "/jobs/0/id"));
  }

  @Test
  void aRequestBeyondALimitLosesNothing() {
    JsonObject lease = start("");
    String step = "{'name':'%s','result':'%s'}";
    worker.report(413, lease, "step", step.formatted("a", "x".repeat(256 << 10)));
    for (int i = 0; i < 5; i++) {
      worker.report(i < 4 ? 200 : 413, lease, "step", step.formatted(i, "x".repeat(250 << 10)));
    }
    worker.report(400, lease, "suspend", "{'name':'s','until':'2030-01-01T00:00:00Z'}");
    worker.report(400, lease, "suspend", "{'name':'s'}");
    worker.report(400, lease, "suspend", "{'delay':'0s'}");
    assertEquals(
        "'/jobs/0/interval'",
        at(
            worker.report(400, lease, "children", children(1, ",'interval':'1h'")),
            "/errors/0/pointer"));
    worker.report(400, lease, "children", children(2, "").replace("k1", "k0"));
    worker.send(201, "PUT", "/namespaces/default", "{'max_jobs':2,'max_bytes':1048576}");
    worker.report(429, lease, "children", children(3, ""));
    assertEquals(4, steps(lease).getJsonArray("steps").size());
    worker.report(200, lease, "suspend", GROUP);
    assertEquals("0 true", at(take(), "/steps/4/total", "/steps/4/done"));
  }

  @Test
  void childrenAreNestedAtMostFiveDeep() {
    JsonObject lease = start("");
    for (int depth = 0; depth < 5; depth++) {
      worker.report(200, lease, "children", children(1, ""));
      lease = take();
    }
    worker.report(413, lease, "children", children(1, ""));
  }

  @Test
  void anAtMostOnceJobCannotBeResumed() {
    JsonObject lease = start(",'delivery':'at_most_once'");
    worker.report(409, lease, "step", "{'name':'a'}");
    worker.report(409, lease, "children", children(1, ""));
    worker.report(409, lease, "suspend", "{'delay':'1s'}");
    worker.report(200, lease, "complete", "");
  }

  @Test
  void aTokenAloneCreatesNoChildren() {
    JsonObject lease = start("");
    String path = "/leases/" + lease.getString("token") + "/children";
    new KeyedClient(worker.client().server(), "").expect(401, "POST", path, children(1, ""));
    for (String rights : List.of("'scopes':['work']", "'scopes':['write'],'queues':['other']")) {
      String key =
          worker
              .send(201, "POST", "/keys", "{'name':'k" + rights.length() + "'," + rights + "}")
              .getString("key");
      new KeyedClient(worker.client().server(), key).expect(403, "POST", path, children(1, ""));
    }
    worker.send(201, "PUT", "/namespaces/team", "{}");
    worker.send(403, "POST", "/namespaces/team" + path, children(1, ""));
    assertEquals("[]", at(steps(lease), "/steps"));
  }

  @Test
  void aBulkRetryKeepsASleepWhileAnotherExecutionRunsItsRetry() {
    JsonObject sleeping = start("");
    worker.report(200, sleeping, "suspend", "{'name':'s','delay':'30d'}");
    worker.send(202, "POST", "/jobs/p.1/trigger", "{'overlap_policy':'allow'}");
    worker.advance(1);
    worker.report(200, take(), "fail", "");
    worker.advance(3);
    assertEquals(2, take().getInt("attempt"));
    worker.send(200, "POST", "/jobs/bulk?queue=q", "{'action':'retry'}");
    assertEquals(List.of(), poll());
  }

  @Test
  void aCancellationPassesThroughAFinishedChild() {
    fanOut(2, GROUP);
    JsonObject child = worker.take();
    worker.report(200, child, "children", children(1, ""));
    worker.report(200, child, "complete", "");
    worker.send(200, "POST", "/jobs/p.1/cancel", "");
    assertEquals(List.of(), poll());
  }

  @Test
  void aKnownKeyIsAcceptedAfterItsTimeHasPassed() {
    JsonObject parent = start("");
    String body =
        children(
            1, ",'misfire_policy':'skip','timestamp':'" + parent.getString("scheduled_at") + "'");
    worker.report(200, parent, "children", body);
    worker.advance(30);
    assertEquals("false", at(worker.report(200, parent, "children", body), "/jobs/0/created"));
  }

  @Test
  void aTokenInAStepIsMaskedOnlyForReaders() {
    JsonObject lease = start("");
    String token = lease.getString("token");
    assertEquals(
        token,
        worker
            .report(200, lease, "step", "{'name':'a','result':'" + token + "'}")
            .getString("result"));
    assertEquals("'sdbl_********'", at(steps(lease), "/steps/0/result"));
  }

  @Test
  void emptyingTheQueueLeavesAResumedParent() {
    fanOut(300, GROUP);
    while (worker.send(200, "POST", "/queues/q/empty", "").getInt("cancelled") > 0) {
      worker.advance(1);
    }
    assertEquals("300", at(take(), "/steps/0/cancelled"));
  }

  @Test
  void aRestrictedKeyCannotRepeatChildrenThroughTheirParent() {
    JsonObject parent = fanOut(2, GROUP);
    worker.report(200, worker.take(), "fail", "{'final':true}");
    worker
        .client()
        .issue("'scopes':['read','write','trigger'],'queues':['q']")
        .expect(
            403,
            "POST",
            HttpWorker.path(parent) + "/redeliver",
            "{'failed_children':true}",
            "the filter parent");
    assertEquals("1", at(steps(parent), "/steps/0/failed"));
  }

  @Test
  void aRepeatedRunWaitsForTheChildrenOfADependentAndThenRestartsIt() {
    worker.send(201, "POST", "/jobs", "{'id':'root','interval':'1h','queue':'q','handler':'h'}");
    worker.send(201, "POST", "/jobs", "{'id':'next','after':['root'],'queue':'q','handler':'h'}");
    worker.advance(3_601);
    JsonObject root = take();
    worker.report(200, root, "complete", "");
    worker.advance(1);
    JsonObject dependent = take();
    worker.report(200, dependent, "children", children(1, ""));
    worker.report(200, dependent, "fail", "{'final':true}");
    redeliver(409, root, "{'include_dependents':true}");
    worker.report(200, take(), "complete", "");
    redeliver(202, root, "{'include_dependents':true}");
    worker.report(200, take(), "complete", "");
    worker.advance(1);
    assertEquals("'next' [] 1", at(take(), "/job_id", "/steps", "/restarts"));
  }

  @Test
  void aResumedExecutionStaysAheadOfLaterJobs() {
    JsonObject lease = start("");
    worker.create("later", "");
    for (int i = 0; i < 3; i++) {
      worker.report(200, lease, "suspend", "{'name':'s%d','delay':'10m'}".formatted(i));
      worker.advance(601);
      lease = worker.poll(",'resumable':true").getFirst();
      assertEquals("p.1", lease.getString("job_id"));
    }
  }

  @Test
  void aTriggeredExecutionIsNotPurgedInABackoffAfterALongSleep() {
    worker.report(200, start(""), "complete", "");
    worker.send(202, "POST", "/jobs/p.1/trigger", "");
    worker.advance(1);
    worker.report(200, take(), "suspend", "{'name':'s','delay':'31d'}");
    worker.advance(Duration.ofDays(31).toSeconds());
    worker.report(200, take(), "fail", "{'retry_after':'2h'}");
    worker.advance(7_300);
    assertEquals("2 true", at(take(), "/attempt", "/steps/0/done"));
  }

  @Test
  void aStoredFailureCannotBecomeASuccess() {
    JsonObject lease = start("");
    worker.report(200, lease, "step", "{'name':'a','result':'declined','failure':true}");
    worker.report(409, lease, "step", "{'name':'a','result':1}");
    assertEquals("'failure' 'declined'", at(steps(lease), "/steps/0/kind", "/steps/0/result"));
  }

  @Test
  void anAttemptKeepsItsLogAcrossLeases() {
    worker.report(200, start(""), "suspend", "{'name':'a','delay':'0s','log':'one'}");
    worker.report(200, take(), "release", "");
    worker.advance(1);
    JsonObject lease = take();
    worker.report(200, lease, "heartbeat", "{'log':'two'}");
    worker.report(200, lease, "suspend", "{'name':'b','delay':'0s','log':'two, three'}");
    worker.report(200, take(), "fail", "{'stack_trace':'at x'}");
    worker.advance(3);
    worker.report(200, take(), "complete", "{'log':'four'}");
    assertEquals(
        "['one','two, three'] ['four']",
        at(worker.execution(lease), "/attempts/0/log", "/attempts/1/log"));
  }

  @Test
  void theDefaultTimeoutCountsFromTheLatestChild() {
    JsonObject parent = start("");
    worker.report(200, parent, "children", children(1, ",'delay':'2d'"));
    worker.report(200, parent, "children", children(2, ""));
    worker.report(200, parent, "suspend", GROUP);
    JsonObject group = steps(parent).getJsonArray("steps").getJsonObject(0);
    Duration wait =
        Duration.between(
            Instant.parse(group.getString("started_at")), Instant.parse(group.getString("until")));
    assertEquals(72, wait.plusSeconds(1).toHours());
  }

  @Test
  void aSleepInMonthsIsRejectedWithTheReason() {
    String problem =
        worker.report(400, start(""), "suspend", "{'name':'s','delay':'P1M'}").toString();
    assertTrue(problem.contains("months and years vary in length"), problem);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void defaultRetriesOfDescendantsEndBeforeTheNextExecution(int depth) {
    worker.send(201, "POST", "/jobs", "{'id':'root','interval':'1h','queue':'q','handler':'h'}");
    worker.advance(3_601);
    JsonObject parent = take();
    for (int level = 1; level < depth; level++) {
      worker.report(200, parent, "children", children(1, ""));
      worker.report(200, parent, "suspend", GROUP);
      worker.advance(1);
      parent = take();
    }
    worker.report(200, parent, "children", children(1, ""));
    worker.report(
        200,
        parent,
        "children",
        children(2, ",'retry':{'until_next_execution':false,'max_attempts':99}"));
    worker.report(200, parent, "suspend", GROUP);
    for (int minute = 1; minute < 60; minute++) {
      worker.advance(60);
      poll().forEach(child -> worker.report(200, child, "fail", ""));
    }
    assertEquals(
        "1 1",
        at(steps(parent), "/steps/0/failed", "/steps/0/open"),
        "the child without until_next_execution keeps retrying");
  }
}
