package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a pause or resume reports about the scheduled times that run or are dropped.
final class PausedTimesTest extends HealthFixture {
  private static final String FIRE_ALL = ",'misfire_policy':'fire_all'";
  private static final Times NONE = new Times(0, 0);

  private record Times(int catchUp, int dropped) {}

  private Times post(String path, String body) {
    var response = http.client().expect(200, "POST", path, body);
    assertEquals(List.of(), response.headers().allValues("Warning"));
    try (JsonReader reader = Json.createReader(new StringReader(response.body()))) {
      JsonObject json = reader.readObject();
      return new Times(json.getInt("catch_up_times", 0), json.getInt("dropped_times", 0));
    }
  }

  private int count(String job, String status) {
    return http.get("/executions?job=" + job + "&status=" + status)
        .getJsonArray("executions")
        .size();
  }

  private Times history(String job) {
    return new Times(count(job, "completed"), count(job, "missed,skipped"));
  }

  @ParameterizedTest
  @CsvSource({"skip,0,3", "fire_last,1,2", "fire_all,3,0"})
  void theCountsAreWhatTheHistoryRecords(String policy, int catchUp, int dropped) {
    Times expected = new Times(catchUp, dropped);
    String misfire = "'misfire_policy':'" + policy + "'";
    create("own", HOURLY + WEBHOOK + "," + misfire);
    List.of("timed", "paused", "resumed").forEach(id -> create(id, HOURLY + WEBHOOK));

    assertEquals(expected, post("/jobs/timed/pause", "{'until':'3h30m'," + misfire + "}"));
    assertEquals(NONE, post("/jobs/paused/pause", "{" + misfire + "}"));
    assertEquals(NONE, post("/jobs/own/pause", ""));
    assertEquals(NONE, post("/jobs/resumed/pause", ""));
    minutes(215);
    assertEquals(expected, post("/jobs/paused/resume", ""));
    assertEquals(expected, post("/jobs/own/resume", ""));
    assertEquals(expected, post("/jobs/resumed/resume", "{" + misfire + "}"));
    minutes(1);

    for (String job : List.of("own", "timed", "paused", "resumed")) {
      assertEquals(expected, history(job), job);
    }
  }

  @ParameterizedTest
  @CsvSource({"30,false", "61,false", "150,false", "61,true", "150,true"})
  void aDryRunPredictsTheResumeOfEveryKindOfJob(int minutes, boolean deliveriesArePaused) {
    create("first", HOURLY + WEBHOOK + FIRE_ALL);
    List<String> jobs = new ArrayList<>();
    for (String schedule : List.of(HOURLY, NIGHTLY, "'delay':'1h'")) {
      for (String target : List.of(WEBHOOK, WORKER)) {
        for (String policy :
            List.of(
                "",
                FIRE_ALL,
                ",'misfire_policy':'skip'",
                ",'overlap_policy':'queue'",
                FIRE_ALL + ",'misfire_max_age':'90m'")) {
          jobs.add(schedule + target + policy);
          create("j" + jobs.size(), jobs.getLast());
        }
      }
    }
    if (deliveriesArePaused) {
      http.send(200, "POST", "/deliveries/pause", "");
    }
    minutes(minutes);
    post("/jobs/bulk?status=pending,in_progress", "{'action':'pause'}");
    http.send(200, "POST", "/deliveries/resume", "");
    minutes(250 - minutes);
    List<Times> expected = new ArrayList<>();
    for (int i = 1; i <= jobs.size(); i++) {
      Times before = history("j" + i);
      Times preview = NONE;
      if (http.get("/jobs/j" + i).getBoolean("paused")) {
        preview = post("/jobs/j" + i + "/resume?dry_run=true", "");
        assertEquals(preview, post("/jobs/j" + i + "/resume", ""), jobs.get(i - 1));
      }
      expected.add(new Times(before.catchUp + preview.catchUp, before.dropped + preview.dropped));
    }
    for (int round = 0; round < 6; round++) {
      http.advance(5);
      work();
    }

    List<String> mismatches = new ArrayList<>();
    for (int i = 1; i <= jobs.size(); i++) {
      if (!expected.get(i - 1).equals(history("j" + i))) {
        mismatches.add(jobs.get(i - 1) + ": " + expected.get(i - 1) + ", " + history("j" + i));
      }
    }
    assertEquals(List.of(), mismatches);
  }

  @Test
  void aDryRunChangesNothing() {
    create("a", HOURLY + WEBHOOK);
    post("/jobs/a/pause", "");
    minutes(150);
    JsonObject before = http.get("/jobs/a");

    JsonObject preview = http.send(200, "POST", "/jobs/a/resume?dry_run=true", "");

    assertEquals("'paused' 1 1", at(preview, "/status", "/catch_up_times", "/dropped_times"));
    assertEquals(before, http.get("/jobs/a"));
  }

  @Test
  void aTimeThatJitterDelaysPastThePauseIsNotCounted() {
    create("a", HOURLY + WEBHOOK + ",'jitter':'50m'");

    assertEquals(new Times(0, 1), post("/jobs/a/pause", "{'until':'2h','misfire_policy':'skip'}"));
    hours(3);

    assertEquals(1, count("a", "missed"));
  }

  @Test
  void aOneTimeJobIsDroppedOnlyOnRequest() {
    create("a", "'delay':'1h'" + WEBHOOK);

    assertEquals(new Times(1, 0), post("/jobs/a/pause", "{'until':'2h'}"));
    assertEquals(new Times(0, 1), post("/jobs/a/pause", "{'until':'2h','misfire_policy':'skip'}"));
  }

  @Test
  void aResumeCanSkipAOneTimeJobThatWasWaiting() {
    create("a", "'delay':'0s'" + WORKER);
    minutes(1);
    post("/jobs/a/pause", "");

    assertEquals(new Times(1, 0), post("/jobs/a/resume?dry_run=true", ""));
    assertEquals(new Times(0, 1), post("/jobs/a/resume", "{'misfire_policy':'skip'}"));
    minutes(1);
    work();

    assertEquals(new Times(0, 1), history("a"));
  }

  @Test
  void theRunsOfADependentJobAreHeld() {
    create("export", HOURLY + WEBHOOK);
    create("upload", "'after':['export']" + WEBHOOK);
    post("/jobs/upload/pause", "");
    minutes(150);

    assertEquals(new Times(2, 0), post("/jobs/upload/resume", ""));
    minutes(1);

    assertEquals(new Times(2, 0), history("upload"));
  }

  @Test
  void aWaitingExecutionIsDroppedOnlyOnRequest() {
    create("held", NIGHTLY + WORKER);
    create("skipped", NIGHTLY + WORKER);
    hours(2);

    assertEquals(new Times(1, 0), post("/jobs/held/pause", "{'until':'30m'}"));
    assertEquals(new Times(0, 1), post("/jobs/skipped/pause", "{'misfire_policy':'skip'}"));
    minutes(31);
    work();

    assertEquals(new Times(1, 0), history("held"));
    assertEquals(new Times(0, 1), history("skipped"));
  }

  @Test
  void aTriggerStandsInForTheHeldTime() {
    create("a", NIGHTLY + WEBHOOK);
    post("/jobs/a/pause", "");
    hours(2);
    assertEquals(new Times(1, 0), post("/jobs/a/resume?dry_run=true", ""));

    http.send(202, "POST", "/jobs/a/trigger", "");
    minutes(1);

    assertEquals(new Times(0, 1), post("/jobs/a/resume", ""));
    minutes(1);
    assertEquals(new Times(1, 1), history("a"));
  }

  @Test
  void aHeldTimeThatBecomesTheOnlyOneRunsAtMostOnce() {
    create("a", NIGHTLY + WEBHOOK);
    post("/jobs/a/pause", "");
    hours(2);

    http.send(200, "PUT", "/jobs/a", "{'timestamp':'2026-01-02T05:00:00Z'" + WEBHOOK + "}");
    post("/jobs/a/resume", "");
    minutes(1);

    assertEquals(1, scheduler.receiver.calls.size());
    assertEquals("completed", http.get("/jobs/a").getString("status"));
  }

  @Test
  void aBulkResumeAndItsDryRunAddUpAllJobs() {
    create("a", HOURLY + WEBHOOK);
    create("b", HOURLY + WEBHOOK + FIRE_ALL);
    post("/jobs/bulk", "{'action':'pause','ids':['a','b']}");
    minutes(150);

    String resume = "{'action':'resume','ids':['a','b']}";
    assertEquals(new Times(3, 1), post("/jobs/bulk?dry_run", resume));
    assertEquals(new Times(3, 1), post("/jobs/bulk", resume));
    minutes(1);

    assertEquals(0, http.get("/executions/counts").getInt("failed"));
    assertEquals(1, http.get("/executions/counts?status=failed,missed").getInt("failed"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"pause", "resume"})
  void aBulkActionCanSkipTheTimes(String skipping) {
    create("a", HOURLY + WEBHOOK + FIRE_ALL);
    String body = "{'action':'%s','ids':['a']%s}";
    String skip = ",'misfire_policy':'skip'";
    post("/jobs/bulk", body.formatted("pause", skipping.equals("pause") ? skip : ""));
    minutes(150);

    String resume = body.formatted("resume", skipping.equals("resume") ? skip : "");
    assertEquals(new Times(0, 2), post("/jobs/bulk", resume));
    minutes(1);

    assertEquals(new Times(0, 2), history("a"));
  }

  @Test
  void otherBulkActionsRejectAPolicy() {
    String body = "{'action':'cancel','ids':['a'],'misfire_policy':'skip'}";

    http.client().expect(400, "POST", "/jobs/bulk", body, "only with the actions pause and resume");
  }

  @Test
  void countingStopsAtAThousand() {
    create("last", "'interval':'1s'" + WEBHOOK);
    create("all", "'interval':'1s'" + WEBHOOK + FIRE_ALL);

    assertEquals(new Times(1, 1_000), post("/jobs/last/pause", "{'until':'300d'}"));
    assertEquals(new Times(1_000, 0), post("/jobs/all/pause", "{'until':'300d'}"));
  }

  @Test
  void aLongPauseWithAnAgeLimitStillCountsItsNewestTime() {
    create("a", HOURLY + WEBHOOK + ",'misfire_max_age':'2h'");

    assertEquals(new Times(1, 1_000), post("/jobs/a/pause", "{'until':'100d'}"));
  }

  @Test
  void theResponsesCanBeStoredAgain() {
    create("a", HOURLY + WEBHOOK);
    JsonObject paused = http.send(200, "POST", "/jobs/a/pause", "{'until':'150m'}");

    assertEquals("1 1", at(paused, "/catch_up_times", "/dropped_times"));
    http.send(200, "PUT", "/jobs/a", paused.toString());
  }

  @Test
  void anExplanationTellsWhetherAResumeWouldRunATime() {
    create("last", HOURLY + WEBHOOK);
    create("all", HOURLY + WEBHOOK + FIRE_ALL);
    create("fresh", HOURLY + WEBHOOK + FIRE_ALL + ",'misfire_max_age':'1h'");
    create("triggered", HOURLY + WEBHOOK);
    post("/jobs/bulk?status=pending", "{'action':'pause'}");
    minutes(150);
    http.send(202, "POST", "/jobs/triggered/trigger", "");
    minutes(1);

    assertExplains("last", 5, "'did_not_run'", "the job is paused");
    assertExplains("last", 6, "'open'", "a resume now would run it");
    assertExplains("all", 5, "'open'", "a resume now would run it");
    assertExplains("fresh", 5, "'did_not_run'", "the job is paused");
    assertExplains("fresh", 6, "'open'", "a resume now would run it");
    assertExplains("triggered", 6, "'did_not_run'", "the job is paused");
  }

  @Test
  void anExplanationTellsWhichTimesWaitAndWhichWereReplaced() {
    create("last", HOURLY + WORKER);
    create("all", HOURLY + WORKER + FIRE_ALL);
    create("triggered", HOURLY + WORKER);
    http.send(202, "POST", "/jobs/triggered/trigger", "");
    minutes(90);
    assertExplains("triggered", 5, "'open'", "earlier execution");
    hours(2);

    assertExplains("last", 5, "'did_not_run'", "a later time took its place");
    assertExplains("last", 7, "'open'", "worker");
    assertExplains("all", 6, "'open'", "earlier execution");
    assertExplains("all", 7, "'open'", "follows the job");
  }

  private void assertExplains(String job, int hour, String verdict, String text) {
    JsonObject explanation =
        http.get("/jobs/" + job + "/explain?at=2026-01-02T0" + hour + ":00:00Z");
    assertEquals(verdict, at(explanation, "/verdict"), explanation::toString);
    assertTrue(explanation.toString().contains(text), explanation::toString);
  }
}
