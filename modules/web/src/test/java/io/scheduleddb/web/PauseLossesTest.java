package io.scheduleddb.web;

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

/// What a pause or resume reports about the scheduled times that it drops.
final class PauseLossesTest extends HealthFixture {
  private static final String FIRE_ALL = ",'misfire_policy':'fire_all'";

  private record Report(int dropped, String warnings) {}

  private Report post(String path, String body) {
    var response = http.client().expect(200, "POST", path, body);
    try (JsonReader reader = Json.createReader(new StringReader(response.body()))) {
      return new Report(
          reader.readObject().getInt("dropped_times", 0),
          String.join("\n", response.headers().allValues("Warning")));
    }
  }

  private static void assertReport(int dropped, String warning, Report report) {
    assertEquals(dropped, report.dropped);
    assertTrue(report.warnings.contains(warning), report.warnings);
  }

  private List<JsonObject> executions(String query) {
    return http.get("/executions?" + query)
        .getJsonArray("executions")
        .getValuesAs(JsonObject.class);
  }

  @ParameterizedTest
  @CsvSource({"skip,3", "fire_last,2", "fire_all,0"})
  void theCountIsWhatTheHistoryRecordsAsMissed(String policy, int dropped) {
    String misfire = "'misfire_policy':'" + policy + "'";
    create("timed", HOURLY + WEBHOOK + FIRE_ALL);
    create("open", HOURLY + WEBHOOK + FIRE_ALL);

    assertEquals(
        new Report(dropped, ""), post("/jobs/timed/pause", "{'until':'3h30m'," + misfire + "}"));
    assertEquals(new Report(0, ""), post("/jobs/open/pause", "{" + misfire + "}"));
    minutes(215);
    assertEquals(new Report(dropped, ""), post("/jobs/open/resume", ""));
    minutes(1);

    assertEquals(dropped, executions("job=timed&status=missed").size());
    assertEquals(dropped, executions("job=open&status=missed").size());
  }

  @Test
  void aTimeThatJitterDelaysPastThePauseIsNotCounted() {
    create("a", HOURLY + WEBHOOK + ",'jitter':'50m'");

    assertEquals(new Report(1, ""), post("/jobs/a/pause", "{'until':'2h'}"));
    hours(3);

    assertEquals(1, executions("job=a&status=missed").size());
  }

  @Test
  void aJobThatAsksForAllItsTimesCausesAWarning() {
    create("a", NIGHTLY + WEBHOOK + FIRE_ALL);

    assertEquals(new Report(0, ""), post("/jobs/a/pause", "{'until':'30m'}"));
    assertReport(1, "fire_all (a)", post("/jobs/a/pause", "{'until':'2h'}"));
    assertReport(0, "fire_all (a)", post("/jobs/a/pause", ""));
    hours(2);
    assertReport(1, "jobs backfill", post("/jobs/a/resume", ""));
  }

  @Test
  void aOneTimeJobIsDroppedOnlyOnRequest() {
    create("a", "'delay':'1h'" + WEBHOOK);

    assertEquals(new Report(0, ""), post("/jobs/a/pause", "{'until':'2h'}"));
    assertEquals(
        new Report(1, ""), post("/jobs/a/pause", "{'until':'2h','misfire_policy':'skip'}"));
  }

  @Test
  void aPolicyForADependentJobCausesAWarning() {
    create("export", NIGHTLY + WEBHOOK);
    create("upload", "'after':['export']" + WEBHOOK);

    assertEquals(new Report(0, ""), post("/jobs/upload/pause", ""));
    assertReport(
        0, "dependent job (upload)", post("/jobs/upload/pause", "{'until':'3h'" + FIRE_ALL + "}"));
    hours(2);
    assertReport(
        0, "dependent job (upload)", post("/jobs/upload/resume", "{'misfire_policy':'fire_last'}"));
  }

  @Test
  void aWaitingExecutionIsDroppedDespiteThePolicy() {
    create("a", NIGHTLY + WORKER);
    hours(2);

    assertReport(1, "already waiting (a)", post("/jobs/a/pause", "{'misfire_policy':'fire_all'}"));

    assertEquals(1, executions("job=a&status=skipped").size());
  }

  @Test
  void theAdviceForAWaitingExecutionRunsIt() {
    create("a", NIGHTLY + WORKER + FIRE_ALL);
    hours(2);

    assertEquals(
        new Report(
            1,
            "299 - \"a pause skips executions that were already waiting (a), whatever the misfire_policy; to run them, redeliver them\""),
        post("/jobs/a/pause", "{'until':'30m'}"));
    http.send(202, "POST", "/jobs/a/executions/2026-01-02T05:00:00Z/redeliver", "");
    minutes(31);
    work();

    assertEquals(1, executions("job=a&status=completed").size());
  }

  @ParameterizedTest
  @CsvSource({"'',0", "{\"until\":\"1m\"},2"})
  void aPauseThatDropsOverdueTimesCausesAWarning(String body, int dropped) {
    create("a", HOURLY + WEBHOOK);
    http.send(200, "POST", "/deliveries/pause", "");
    minutes(150);

    assertReport(dropped, "already overdue (a)", post("/jobs/a/pause", body));
  }

  @Test
  void theAdviceForOverdueTimesRunsThem() {
    create("a", HOURLY + WEBHOOK);
    http.send(200, "POST", "/deliveries/pause", "");
    minutes(150);
    post("/jobs/a/pause", "");

    assertEquals(new Report(0, ""), post("/jobs/a/pause", "{'misfire_policy':'fire_all'}"));
    post("/jobs/a/resume", "");
    http.send(200, "POST", "/deliveries/resume", "");
    minutes(1);

    assertEquals(2, executions("job=a&status=completed").size());
  }

  @Test
  void aBulkResumeAndItsDryRunAddUpAllJobs() {
    create("a", HOURLY + WEBHOOK);
    create("b", NIGHTLY + WEBHOOK + FIRE_ALL);
    String pause = "{'action':'pause','ids':['a','b']}";
    Report preview = post("/jobs/bulk?dry_run", pause);
    assertReport(0, "fire_all (b)", preview);
    assertEquals(preview, post("/jobs/bulk", pause));
    minutes(150);

    String resume = "{'action':'resume','ids':['a','b']}";
    preview = post("/jobs/bulk?dry_run", resume);
    assertReport(3, "fire_all (b)", preview);
    assertEquals(preview, post("/jobs/bulk", resume));
    minutes(1);

    assertEquals(0, http.get("/executions/counts").getInt("failed"));
    assertEquals(3, http.get("/executions/counts?status=failed,missed").getInt("failed"));
  }

  @ParameterizedTest
  @CsvSource({"webhook,already overdue (a)", "worker,already waiting (a)"})
  void theDryRunOfABulkPauseWarnsAboutTimesThatAreAlreadyDue(String target, String warning) {
    create("a", NIGHTLY + (target.equals("worker") ? WORKER : WEBHOOK) + FIRE_ALL);
    if (target.equals("webhook")) {
      http.send(200, "POST", "/deliveries/pause", "");
    }
    hours(2);

    String pause = "{'action':'pause','ids':['a']}";
    Report preview = post("/jobs/bulk?dry_run", pause);
    assertReport(0, warning, preview);
    assertEquals(preview.warnings, post("/jobs/bulk", pause).warnings);
  }

  @ParameterizedTest
  @CsvSource({"30,false", "61,false", "150,false", "30,true", "61,true", "150,true"})
  void theDryRunOfABulkPauseWarnsExactlyAsThePause(int minutes, boolean deliveriesArePaused) {
    List<String> jobs = new ArrayList<>();
    for (String schedule : List.of(HOURLY, HOURLY + ",'jitter':'50m'", NIGHTLY, "'delay':'1h'")) {
      for (String target : List.of(WEBHOOK, WORKER)) {
        for (String policy : List.of("", FIRE_ALL, FIRE_ALL + ",'overlap_policy':'queue'")) {
          jobs.add(schedule + target + policy);
          create("j" + jobs.size(), jobs.getLast());
        }
      }
    }
    if (deliveriesArePaused) {
      http.send(200, "POST", "/deliveries/pause", "");
    }
    minutes(minutes);

    for (int i = 1; i <= jobs.size(); i++) {
      String pause = "{'action':'pause','ids':['j" + i + "']}";
      Report preview = post("/jobs/bulk?dry_run", pause);
      assertEquals(post("/jobs/bulk", pause).warnings, preview.warnings, jobs.get(i - 1));
    }
  }

  @Test
  void countingStopsAtAThousand() {
    create("a", "'interval':'1s'" + WEBHOOK);

    assertEquals(new Report(1_000, ""), post("/jobs/a/pause", "{'until':'300d'}"));
  }

  @Test
  void theResponseCanBeStoredAgain() {
    create("a", NIGHTLY + WEBHOOK);
    JsonObject paused = http.send(200, "POST", "/jobs/a/pause", "{'until':'2h'}");

    assertEquals(1, paused.getInt("dropped_times"));
    http.send(200, "PUT", "/jobs/a", paused.toString());
  }
}
