package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests that succeed without having the intended effect say so, and others don't warn.
@Tag("extended")
final class RequestWarningsTest {
  private static final String TARGET = "'queue':'mail','handler':'h'";
  private static final String CRON = "{'cron_expression':'0 2 * * *'," + TARGET + "}";

  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();

  @AfterEach
  void stop() {
    worker.close();
  }

  private List<String> warnings(int status, String request, String body) {
    String[] parts = request.split(" ", 2);
    return http.client().expect(status, parts[0], parts[1], body).headers().allValues("Warning");
  }

  private void assertWarns(String part, int status, String request, String body) {
    List<String> warnings = warnings(status, request, body);
    assertTrue(
        warnings.size() == 1 && warnings.getFirst().contains(part), request + ": " + warnings);
  }

  private void assertQuiet(int status, String request, String body) {
    assertEquals(List.of(), warnings(status, request, body), request);
  }

  @Test
  void declaringACancelledJobNamesARemedyThatWorks() {
    assertQuiet(201, "POST /jobs", CRON.replace("{", "{'id':'a',"));
    assertQuiet(200, "PUT /jobs/a", CRON);
    assertQuiet(200, "POST /jobs/a/cancel", "");
    String warning = "job a is cancelled and stays cancelled; resume it to let it run";
    assertWarns(warning, 200, "PUT /jobs/a?dry_run", CRON);
    assertWarns(warning, 200, "PUT /jobs/a", CRON);
    assertWarns(warning, 200, "POST /jobs", CRON.replace("{", "{'id':'a',"));
    assertWarns(warning, 200, "POST /jobs/batch", CRON.replace("{", "[{'id':'a',") + "]");
    assertWarns(warning, 200, "PATCH /jobs/a", "{'handler':'other'}");

    assertQuiet(200, "POST /jobs/a/resume", "");
    assertQuiet(200, "PUT /jobs/a", CRON);
    assertEquals("'pending'", at(http.get("/jobs/a"), "/status"));
  }

  @Test
  void aNewScheduleRevivesAJobButDoesNotResumeIt() {
    String moved = CRON.replace("0 2", "0 3");
    assertQuiet(201, "PUT /jobs/a", CRON);
    assertQuiet(200, "POST /jobs/a/cancel", "");
    assertQuiet(200, "PUT /jobs/a?dry_run", moved);
    assertQuiet(200, "PUT /jobs/a", moved);
    assertQuiet(200, "POST /jobs/a/pause", "");
    assertWarns("stays paused; resume it", 200, "PUT /jobs/a?dry_run", moved);
    assertWarns("stays paused; resume it", 200, "PUT /jobs/a", moved);
    assertWarns("stays paused; resume it", 200, "PUT /jobs/a", CRON);
    assertQuiet(200, "POST /jobs/a/resume", "");
    // The cancelled execution keeps its outcome.
    assertEquals("'2026-01-04T02:00:00.000Z'", at(http.get("/jobs/a"), "/next_due"));
  }

  @Test
  void aFinishedJobCanBeTriggeredOrExtended() {
    String once = "{'interval':'1s','max_occurrences':1,'queue':'q','handler':'h'}";
    assertQuiet(201, "PUT /jobs/a", once);
    http.advance(1);
    worker.complete(worker.take());
    assertQuiet(200, "PUT /jobs/a", once);
    assertWarns("finished as completed", 200, "PATCH /jobs/a", "{'payload':1}");
    assertQuiet(202, "POST /jobs/a/trigger", "");
    worker.complete(worker.take());
    assertQuiet(200, "PATCH /jobs/a", "{'max_occurrences':5}");
    worker.take();
  }

  @Test
  void aJobWithoutATargetWarns() {
    assertWarns("the job has no webhook_url or handler", 201, "POST /jobs", "{'delay':'1h'}");
    assertWarns("job a has no webhook_url", 200, "PUT /jobs/a?dry_run", "{'delay':'1h'}");
    assertQuiet(201, "POST /jobs", "{'delay':'1h','on_success':{'url':'http://a.test/'}}");
  }

  @Test
  void anUnknownQueueIsReportedWithANearName() {
    assertQuiet(201, "PUT /jobs/a", CRON);
    assertQuiet(201, "PATCH /queues/mail2", "{'concurrency':1}");
    String unknown = "is unknown: it has no jobs or settings; did you mean mail?";
    assertTrue(at(http.get("/queues/mial?explain=true"), "/obstacles/0/text").contains(unknown));
    assertEquals("[]", at(http.get("/queues/mail?explain=true"), "/obstacles"));
    assertWarns(unknown, 200, "POST /queues/mial/empty", "");
    assertWarns(unknown, 200, "POST /jobs/bulk?queue=mial", "{'action':'pause'}");
    assertWarns(unknown, 200, "POST /executions/retry?queue=mial", "");
    assertWarns(unknown, 202, "POST /executions/redeliver?queue=mial", "");
    assertWarns(unknown, 200, "POST /queues/mial/pause", "");
    assertWarns(unknown, 200, "POST /queues/mial/pause", "");
    assertQuiet(200, "POST /queues/mial/resume", "");
    assertWarns(unknown, 200, "POST /queues/mial/pause", "");
    assertWarns(unknown, 200, "POST /queues/Mail/resume", "");
    assertWarns("is new; did you mean", 201, "PATCH /queues/mails", "{'concurrency':1}");

    assertQuiet(200, "POST /queues/mail/pause", "");
    assertQuiet(200, "POST /queues/mail/resume", "");
    assertQuiet(200, "POST /queues/mail/empty", "");
    assertQuiet(200, "POST /executions/retry?queue=mail&job=a", "");
  }

  @Test
  void runningAJobNowMentionsThePausesThatHoldIt() {
    JsonObject lease = worker.start("a", "");
    worker.fail(lease);
    worker.post("/queues/q/pause", "");
    assertWarns("queue q is paused", 202, "POST " + HttpWorker.path(lease) + "/redeliver", "");
    worker.post("/deliveries/pause", "");
    assertWarns("deliveries are paused", 200, "POST /queues/q/resume", "");
    assertQuiet(201, "PUT /jobs/b", CRON);
    assertWarns("deliveries are paused", 202, "POST /jobs/b/trigger", "");
  }

  @Test
  void aPauseThatSwallowsARequestOrEndsUnaskedIsMentioned() {
    String unique = "{'delay':'1h','unique_key':'k'," + TARGET + "}";
    assertQuiet(201, "PUT /jobs/a", unique);
    assertQuiet(200, "POST /jobs", unique);
    assertQuiet(200, "POST /jobs/a/pause", "{'until':'2030-01-01T00:00:00Z'}");
    assertWarns("stays paused until 2030", 200, "PUT /jobs/a", unique);
    assertWarns("paused job a holds its unique_key", 200, "POST /jobs", unique);
    assertQuiet(200, "POST /queues/mail/pause", "");
    assertWarns("is no longer paused", 204, "DELETE /queues/mail", "");
  }

  @Test
  void aDuplicateWarnsIfItsHolderIsDueMuchLater() {
    String unique = "{'delay':'10h','unique_key':'k'," + TARGET + "}";
    assertQuiet(201, "PUT /jobs/a", unique);
    assertQuiet(200, "POST /jobs", unique.replace("10h", "11h"));
    assertWarns("isn't due until 2026-01-02T13", 200, "POST /jobs", unique.replace("10h", "0s"));
    assertQuiet(202, "POST /jobs/a/trigger", "");
    assertQuiet(200, "POST /jobs", unique.replace("10h", "0s"));
  }

  @Test
  void aCalendarThatExcludesAllTimesOfAJobNamesIt() {
    String nights = "{'hours':[{'from':'22:00','to':'06:00'}]}";
    assertQuiet(201, "PUT /calendars/c", "{'weekdays':['sunday']}");
    assertQuiet(201, "PUT /jobs/a", CRON.replace("{", "{'exclude_calendars':['c'],"));
    assertWarns("job a won't run again", 200, "PUT /calendars/c?dry_run", nights);
    assertWarns("job a won't run again", 200, "PUT /calendars/c", nights);
    assertQuiet(200, "PUT /calendars/c", "{'weekdays':['monday']}");
  }

  @Test
  void aWorkerJobThatRetriesOnlyFailedCallsWarns() {
    String job = "{'delay':'1h','retry':{'on':['5xx','timeout']}," + TARGET + "}";
    assertWarns("a worker job can't fail with anything in retry.on", 201, "POST /jobs", job);
    assertQuiet(201, "POST /jobs", job.replace("timeout", "lease_expired"));
  }

  @Test
  void aFailedJobThatKeepsANewOneFromRunningIsNamed() {
    worker.fail(worker.start("a", ",'unique_key':'k','unique_for':'1h'"));
    String duplicate = "{'delay':'0s','unique_key':'k','queue':'q','handler':'h'}";
    assertWarns("job a still holds its unique_key", 200, "POST /jobs", duplicate);
    String dependent = "{'after':['a']," + TARGET;
    assertWarns("unless its predecessor a runs again", 201, "POST /jobs", dependent + "}");
    assertQuiet(201, "POST /jobs", dependent + ",'after_outcome':'failed'}");

    var restricted = http.client().issue("'scopes':['write'],'queues':['mail']");
    var batch = restricted.expect(200, "POST", "/jobs/batch", "[" + dependent + "}]");
    assertEquals(List.of(), batch.headers().allValues("Warning"));
  }

  @Test
  void settingsAndPeriodsThatApplyToNothingWarn() {
    String once = "{'delay':'0s','delivery':'at_most_once'," + TARGET;
    assertWarns("never retried", 201, "POST /jobs", once + ",'retry':{'max_attempts':6}}");
    assertQuiet(201, "POST /jobs", once + "}");
    assertWarns(
        "has no effect", 201, "PUT /jobs/a", CRON.replace("{", "{'exclude_policy':'next_day',"));
    assertWarns(
        "no scheduled time", 202, "POST /jobs/a/backfill", "{'from':'2026-01-02T02:30:00Z'}");
    assertQuiet(202, "POST /jobs/a/backfill", "{'from':'2026-01-02T01:30:00Z'}");
  }

  @Test
  void aListStatesItsImpliedFilter() {
    assertEquals(
        "['failed','timeout']", at(http.get("/executions"), "/default_status").replace('"', '\''));
    assertEquals("'retrying'", at(http.get("/executions/errors"), "/default_status/2"));
    assertEquals("-", at(http.get("/executions?status=all"), "/default_status"));
  }

  @Test
  void theLabelOfChildrenDoesNotMakeAChild() {
    JsonObject parent = worker.start("parent", "");
    String id = parent.getString("webhook_id");
    worker.children(parent, "," + TARGET, "real");
    String impostor = "{'delay':'0s','labels':{'parent_execution':'%s'},%s}".formatted(id, TARGET);
    assertWarns("doesn't make job a a child job", 201, "PUT /jobs/a", impostor);
    http.advance(1);

    assertEquals("'real' -", at(http.get("/jobs?parent=" + id), "/jobs/0/child_key", "/jobs/1"));
    assertEquals(
        1, http.get("/executions?status=all&parent=" + id).getJsonArray("executions").size());
    assertEquals(
        1, http.send(200, "POST", "/jobs/bulk?parent=" + id, "{'action':'cancel'}").getInt("done"));
    assertEquals(2, http.get("/jobs?label=parent_execution:" + id).getJsonArray("jobs").size());
    assertEquals(1, http.get("/jobs?count=true&parent=" + id).getInt("matches"));
    assertEquals("-", at(http.get("/jobs/a"), "/child_key"));
  }

  @Test
  void redeliveringChildrenLeavesJobsThatOnlyHaveTheirLabel() {
    JsonObject parent = worker.start("parent", "");
    String id = parent.getString("execution_id");
    String redeliver = "/executions/redeliver?parent=" + id;
    worker.fail(worker.start("a", ",'labels':{'parent_execution':'" + id + "'}"));
    assertEquals(0, http.send(202, "POST", redeliver, "").getInt("taken"));
    String child = worker.children(parent, ",'queue':'q','handler':'h'", "real").getFirst();
    worker.awaitChildren(parent);
    worker.fail(worker.take("real"));
    assertEquals("real", http.get("/jobs/" + child).getString("child_key"));
    assertEquals(1, http.send(202, "POST", redeliver, "").getInt("taken"));
    assertEquals("failed", worker.status("a"));
  }

  @Test
  void administrativeRequestsWithoutEffectWarnOrFail() {
    Instant expiry = Instant.parse("2026-01-02T04:00:00Z");
    String key =
        "/keys/" + http.client().issue("'scopes':['read'],'expires_at':'" + expiry + "'").id();
    assertQuiet(200, "POST " + key + "/rotate", "");
    http.advance(3_600);
    assertWarns("its new token doesn't work", 200, "POST " + key + "/rotate", "");
    assertWarns("excludes nothing", 201, "PUT /calendars/c", "{}");
    assertQuiet(201, "PUT /secrets/stripe", "{'value':'a','overlap':'1h'}");
    assertQuiet(201, "PUT /secrets/stripes", "{'value':'a'}");
    assertWarns("did you mean stripe?", 201, "PUT /secrets/stirpe", "{'value':'b','overlap':'1h'}");

    for (String kind : List.of("keys", "secrets", "calendars", "namespaces")) {
      assertQuiet(404, "DELETE /" + kind + "/typo", "");
    }
    assertQuiet(404, "POST /keys/typo/rotate", "");
    assertQuiet(404, "POST /keys", "{'name':'k','scopes':['read'],'namespaces':['typo']}");
    assertWarns(
        "namespace typo doesn't",
        201,
        "POST /keys",
        "{'name':'k','scopes':['read'],'namespaces':['default','typo']}");
    assertQuiet(400, "POST /keys", "{'name':'k'}");
    assertQuiet(400, "PUT /secrets/s", "{}");
    assertQuiet(400, "PUT /calendars/c", "{'date':['2030-01-01']}");
    assertQuiet(400, "PUT /namespaces/n", "{'max_job':1}");
    assertQuiet(409, "DELETE /namespaces/default", "");
  }

  @Test
  void warningsAreBoundedAndPlain() {
    assertQuiet(201, "PUT /jobs/a", CRON);
    assertWarns("with '?' retyr, which", 200, "PATCH /jobs/a", "{'`\\n` retyr':null}");
    String patch =
        IntStream.range(0, 100)
            .mapToObj(i -> "'" + "x".repeat(200) + i + "':null")
            .collect(Collectors.joining(",", "{", "}"));
    List<String> warnings = warnings(200, "PATCH /jobs/a", patch);
    assertTrue(String.join("", warnings).length() < 2_600, warnings::toString);
    assertTrue(warnings.getLast().contains("further warnings were omitted"), warnings::toString);
  }

  @Test
  void aPutThatCannotPauseItsJobSaysSo() {
    String paused = CRON.replace("{", "{'paused':true,");
    assertWarns("paused is read-only", 200, "PUT /jobs/a?dry_run", paused);
    assertWarns("paused is read-only", 201, "PUT /jobs/a", paused);
    assertWarns(
        "status is read-only", 200, "PUT /jobs/a", CRON.replace("{", "{'status':'paused',"));
    assertWarns("is read-only", 200, "PUT /jobs/a", paused.replace("{", "{'status':'paused',"));
    assertQuiet(
        200, "PUT /jobs/a", CRON.replace("{", "{'paused':false,'payload':{'paused':true},"));
    assertQuiet(200, "POST /jobs/a/pause", "");
    assertWarns("stays paused", 200, "PUT /jobs/a", paused);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'delay':'1h','id':'idle-%d'",
        "'delay':'1h','webhook_url':'http://a.test/{secret:s%d}'",
        "'timestamp':'20%02d-01-01T00:00:00Z'," + TARGET
      })
  void aBatchCountsTheWarningsThatItOmits(String fields) {
    String batch =
        IntStream.range(0, fields.contains("timestamp") ? 25 : 150)
            .mapToObj(i -> "{" + fields.formatted(i) + "}")
            .collect(Collectors.joining(",", "[", "]"));
    List<String> warnings = warnings(200, "POST /jobs/batch", batch);
    int omitted = (fields.contains("timestamp") ? 25 : 150) - (warnings.size() - 1);
    assertEquals("299 - \"further warnings were omitted: " + omitted + "\"", warnings.getLast());
  }

  @Test
  void aPatchThatSkipsTheCurrentMonthNamesBothTimes() {
    assertQuiet(201, "PUT /jobs/a", CRON.replace("0 2 *", "0 9 15"));
    assertQuiet(200, "PATCH /jobs/a", "{'time_zone':'Europe/Berlin'}");
    assertWarns(
        "current month, because the new schedule replaces 2026-01-15T08:00:00Z with 2026-01-31T23:00:00Z",
        200,
        "PATCH /jobs/a",
        "{'cron_expression':'@monthly'}");
  }
}
