package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.assertHas;
import static io.scheduleddb.web.GraphFixture.job;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// An edit leaves a job with one run in the current period. Today is Friday, 2026-01-02, at 03:04
/// UTC, and January 31 is a Saturday.
@Tag("extended")
final class ScheduleEditTest {
  private static final String REASON =
      "the job already has a run for 2026-01-10, so its new schedule begins with the next month and leaves out 2026-01-15T06:00:00Z";
  private static final String PAYROLL =
      ",'exclude':{'weekdays':['saturday','sunday']},'exclude_policy':'previous_day'";

  private final GraphFixture server = new GraphFixture();

  @AfterEach
  void close() {
    server.close();
  }

  private static String cron(String expression) {
    return "'cron_expression':'" + expression + "'";
  }

  private HttpResponse<String> patch(String fields) {
    return server.admin.expect(200, "PATCH", "/jobs/a", "{" + fields + "}");
  }

  private Duration until(String time) {
    return Duration.between(server.scheduler.now(), Instant.parse("2026-" + time + ":00:00Z"));
  }

  private void advanceTo(String time) {
    server.scheduler.advance(until(time));
  }

  private String runsUntil(String time) {
    advanceTo(time);
    return server.scheduler.receiver.calls.stream()
        .filter(call -> call.job().value().equals("a"))
        .map(call -> call.due().toString().substring(5, 13))
        .collect(Collectors.joining(" "));
  }

  private void runOnThe10th() {
    server.create("a", cron("0 6 10 * *"));
    advanceTo("01-12T00");
  }

  @Test
  void theResponsesAndExplainSayWhyATimeIsLeftOutWithoutAWarning() {
    runOnThe10th();
    String body = job("a", cron("0 6 15 * *"));

    for (HttpResponse<String> response :
        List.of(
            server.admin.expect(200, "PUT", "/jobs/a?dry_run=true", body),
            server.admin.expect(200, "PUT", "/jobs/a", body),
            patch("'description':'bills'"))) {
      assertHas("\"2026-02-15T06:00:00.000+00:00\",\"reason\":\"" + REASON, response.body());
      assertHas("0 6 15 * *", response.body());
      assertEquals(List.of(), response.headers().allValues("Warning"));
    }
    assertHas(REASON, server.get("/jobs/a/explain?at=2026-01-15T06:00:00Z"));
    assertEquals("01-10T06 02-15T06", runsUntil("02-20T00"));
    assertFalse(patch("'description':'later'").body().contains("leaves out"));
  }

  @ParameterizedTest
  @CsvSource({
    "0 9 * * MON-FRI, 01-02T10, 0 14 * * MON-FRI, 01-06T00, 01-02T09 01-05T14",
    "0 9 * * *, 01-02T08, 0 14 * * *, 01-04T00, 01-02T14 01-03T14",
    "0 9 * * *, 01-02T10, 0 */6 * * *, 01-02T19, 01-02T09 01-02T12 01-02T18",
    "0 9 5 * *, 01-05T10, 0 14 * * *, 01-07T00, 01-05T09 01-06T14",
    "0 9 * * *, 01-02T10, 0 14 5 * *, 01-07T00, 01-02T09 01-05T14"
  })
  void onlyAPeriodOfBothSchedulesThatHasRunIsLeftOut(
      String before, String editedAt, String after, String end, String runs) {
    server.create("a", cron(before));
    advanceTo(editedAt);
    patch(cron(after));
    assertEquals(runs, runsUntil(end));
  }

  @Test
  void aCorrectedMistakeKeepsTheMonthThatHasRun() {
    runOnThe10th();
    patch(cron("0 6 * * *"));
    patch(cron("0 6 15 * *"));
    assertEquals("01-10T06 02-15T06", runsUntil("02-20T00"));
  }

  @Test
  void aNewZoneRunsOnceOnThatDate() {
    server.create("a", cron("0 9 * * *") + ",'time_zone':'Europe/Berlin'");
    advanceTo("01-02T10");
    patch("'time_zone':'America/New_York'");
    assertEquals("01-02T08 01-03T14", runsUntil("01-04T00"));
  }

  @Test
  void theSameTimesInAnotherZoneNeitherLoseARunNorWarn() {
    String berlin = cron("0 0 * * *") + ",'time_zone':'Europe/Berlin'";
    server.create("a", berlin);
    advanceTo("01-03T10");
    patch(cron("0 23 * * *") + ",'time_zone':'UTC'");
    advanceTo("01-04T10");
    assertEquals(List.of(), patch(berlin).headers().allValues("Warning"));
    assertEquals("01-02T23 01-03T23 01-04T23", runsUntil("01-05T10"));
  }

  @Test
  void aNewStartDateOverridesTheRuleEvenAfterTheEdit() {
    runOnThe10th();
    patch(cron("0 6 15 * *"));
    patch("'start_date':'2026-01-12T00:00:00Z'");
    assertEquals("01-10T06 01-15T06", runsUntil("01-20T00"));
  }

  @Test
  void aScheduleWithNoTimeAfterThePeriodIsRejectedWithTheReason() {
    runOnThe10th();
    String fields = "{" + cron("0 6 15 * *") + ",'last_date':'2026-01-31'}";
    assertHas(REASON, server.admin.expect(400, "PATCH", "/jobs/a", fields).body());
  }

  @Test
  void anOverdueRunCounts() {
    server.create("a", cron("0 6 10 * *"));
    server.post(200, "/deliveries/pause", "");
    server.scheduler.outage(until("01-12T00"));
    patch(cron("0 6 15 * *"));
    server.post(200, "/deliveries/resume", "");
    assertEquals("01-10T06 02-15T06", runsUntil("02-20T00"));
  }

  @Test
  void aRunThatAPauseHoldsCounts() {
    server.create("a", cron("0 6 10 * *"));
    server.post(200, "/jobs/a/pause", "{'misfire_policy':'fire_all'}");
    advanceTo("01-12T00");
    patch(cron("0 6 15 * *"));
    server.post(200, "/jobs/a/resume", "");
    assertEquals("01-10T06 02-15T06", runsUntil("02-20T00"));
  }

  @Test
  void aBackfillRepeatsThePeriodOnlyOnRequest() {
    runOnThe10th();
    patch(cron("0 6 15 * *"));
    advanceTo("01-20T00");
    String range = "{'from':'2026-01-01T00:00:00Z','to':'2026-01-19T00:00:00Z'";

    server.post(202, "/jobs/a/backfill", range + "}");
    patch(cron("0 6 5 * *"));
    server.post(202, "/jobs/a/backfill", range + "}");
    assertEquals("01-10T06", runsUntil("01-21T00"));

    server.post(202, "/jobs/a/backfill", range + ",'include_completed':true}");
    assertEquals("01-10T06 01-05T06", runsUntil("01-22T00"));
  }

  @Test
  void aPeriodWithoutARunIsReportedAndRevertingBringsItBack() {
    server.create("a", cron("0 6 15 * *") + ",'on_failure':{'url':'https://example.com/alert'}");
    advanceTo("01-12T00");

    assertHas("loses the run", patch(cron("0 6 10 * *")).headers().allValues("Warning").toString());
    patch(cron("0 6 11 * *"));
    advanceTo("01-13T00");
    List<String> notifications =
        server.scheduler.receiver.calls.stream().map(call -> call.job().value()).toList();
    assertEquals(1, notifications.size());
    assertHas("missed", server.body(notifications.getFirst()));
    assertHas("2026-01-15T06:00", server.body(notifications.getFirst()));

    patch(cron("0 6 15 * *"));
    assertEquals("01-15T06", runsUntil("01-20T00"));
  }

  @ParameterizedTest
  @CsvSource({
    "0 6 15 */3 *, 01-12T00, 0 6 10 * *, 1",
    "0 6 15 3/3 *, 01-12T00, 0 6 10 * *, 0",
    "0 6 15 * *, 01-12T00, 0 6 10 */3 *, 1",
    "0 6 15 * *, 01-12T00, 0 6 10 3/3 *, 0",
    "0 6 15 * *, 02-12T00, 0 6 10 */3 *, 0",
    "0 9 * * FRI, 01-09T08, 0 6 * * *, 1",
    "0 9 * * *, 01-09T08, 0 6 1 * *, 0"
  })
  void aNewPeriodThatLosesTheOldScheduleTimeAndHasNoRunIsReported(
      String before, String editedAt, String after, int reports) {
    server.create("a", cron(before) + ",'on_failure':{'url':'https://example.com/alert'}");
    advanceTo(editedAt);
    assertEquals(reports, patch(cron(after)).headers().allValues("Warning").size());
    server.scheduler.advance(Duration.ofMinutes(1));
    assertEquals(
        reports,
        server.scheduler.receiver.calls.stream().filter(it -> it.job().isNotification()).count());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'cron_expression':'0 7,19 * * *'",
        "'cron_expression':'0 7,19 * * *','start_date':'2026-01-01T00:00:00Z'",
        "'cron_expression':'0 5,17 * * *'",
        "'cron_expression':'0 6,19 * * *'",
        "'time_zone':'Europe/Berlin'"
      })
  void aBackfillRefusesTimesThatAScheduleWithoutPeriodsMayHaveDone(String edit) {
    server.create("a", cron("0 6,18 * * *"));
    advanceTo("01-03T00");
    patch(edit);
    String runs = runsUntil("01-04T00");
    String range = "{'from':'2026-01-02T00:00:00Z','to':'2026-01-03T23:00:00Z'";
    assertHas(
        "under its earlier schedule; set from to 2026-01-03T0",
        server.admin.expect(409, "POST", "/jobs/a/backfill", range + "}").body());
    assertEquals(runs, runsUntil("01-04T01"));
    server.post(202, "/jobs/a/backfill", range + ",'include_completed':true}");
  }

  @Test
  void aBackfillRunsTheTimesAfterTheLastSuccessOfTheEarlierSchedule() {
    server.create("a", cron("0 6,18 * * *"));
    advanceTo("01-02T12");
    server.post(200, "/jobs/a/pause", "{'misfire_policy':'skip'}");
    advanceTo("01-03T12");
    patch(cron("0 7,19 * * *"));
    server.post(200, "/jobs/a/resume", "");
    String range = "{'from':'2026-01-%s:00:00Z','to':'2026-01-03T12:00:00Z'}";
    assertHas(
        "set from to 2026-01-02T19:00:00Z",
        server.admin.expect(409, "POST", "/jobs/a/backfill", range.formatted("02T00")).body());
    server.post(202, "/jobs/a/backfill", range.formatted("03T00"));
    advanceTo("01-03T13");
    server.post(202, "/jobs/a/backfill", range.formatted("02T19"));
    assertEquals("01-02T06 01-03T07 01-02T19", runsUntil("01-03T14"));
  }

  @Test
  void aMovedRunIsNotRepeatedAtAnotherHour() {
    server.create("a", cron("0 9 L * *") + PAYROLL);
    advanceTo("01-30T10");
    patch(cron("0 14 L * *"));
    assertEquals("01-30T09 02-27T14", runsUntil("03-01T00"));
  }

  @Test
  void aNewJobRunsAtOnceIfItsTimeWasMovedBeforeItsCreation() {
    advanceTo("01-30T12");
    server.create("a", cron("0 9 L * *") + PAYROLL);
    server.create("daily", cron("0 9 * * *") + PAYROLL);
    assertEquals("01-30T09", runsUntil("01-30T13"));
    assertEquals(List.of("a"), server.called());
  }
}
