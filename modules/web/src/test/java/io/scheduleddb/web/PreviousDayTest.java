package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.assertHas;
import static io.scheduleddb.web.GraphFixture.job;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `exclude_policy: previous_day`. Today is Friday, 2026-01-02, at 03:04 UTC.
@Tag("extended")
final class PreviousDayTest {
  private static final String MOVING = ",'exclude_policy':'previous_day','exclude_calendars':['c']";
  private static final String ON_THE_5TH = "'cron_expression':'0 9 5 * *'";
  private static final String PASSED = "to a time that has passed";

  private final GraphFixture server = new GraphFixture();

  @AfterEach
  void close() {
    server.close();
  }

  private String warnings(int status, String method, String path, String body) {
    return String.join(
        " ", server.admin.expect(status, method, path, body).headers().allValues("Warning"));
  }

  private void create(String days, String fields) {
    server.admin.expect(201, "PUT", "/calendars/c", "{'yearly':['07-01'" + days + "]}");
    server.create("a", fields + MOVING);
  }

  /// Replaces the excluded days, in the calendar or in the job, and returns the warnings.
  private String exclude(String days, boolean isOwn) {
    String yearly = "{'yearly':['07-01'" + days + "]}";
    String warnings =
        isOwn
            ? warnings(
                200, "PATCH", "/jobs/a", "{'exclude_calendars':null,'exclude':" + yearly + "}")
            : warnings(200, "PUT", "/calendars/c", yearly);
    server.scheduler.advance(Duration.ofSeconds(5));
    return warnings;
  }

  private void advanceTo(String time) {
    Instant at = Instant.parse("2026-" + time + ":00:00Z");
    server.scheduler.advance(Duration.between(server.scheduler.now(), at));
  }

  /// Returns the scheduled times of the calls until the middle of February.
  private String runs() {
    advanceTo("02-15T00");
    return server.scheduler.receiver.calls.stream()
        .map(call -> call.due().toString().substring(5, 13))
        .collect(Collectors.joining(" "));
  }

  /// Returns the scheduled time of each call until February 3, with the time that it stands for.
  private String moves() {
    advanceTo("02-03T00");
    return server.scheduler.receiver.calls.stream()
        .map(call -> call.due() + " " + call.movedFrom())
        .collect(Collectors.joining(", "))
        .replaceAll("2026-|:00:00Z", "");
  }

  @Test
  void aMovedCallNamesTheTimeThatItStandsFor() {
    create(",'02-01','01-31'", "'cron_expression':'0 9 1,20 * *'");
    assertEquals("01-20T09 null, 01-30T09 02-01T09", moves());
    String path = "/executions/a@" + Instant.parse("2026-01-30T09:00:00Z").toEpochMilli();
    assertHas("Scheduled-Moved-From", server.admin.expect(200, "GET", path, "").body());
  }

  @Test
  void soDoesOneThatMovesToALaterDayButNotATrigger() {
    server.create(
        "a",
        "'cron_expression':'0 9 L * *','exclude_policy':'next_day','exclude':{'weekdays':['saturday','sunday']}");
    advanceTo("01-15T09");
    server.admin.expect(202, "POST", "/jobs/a/trigger", "{}");
    assertEquals("01-15T09 null, 02-02T09 01-31T09", moves());
  }

  @Test
  void soDoesALease() {
    server.admin.expect(
        201,
        "PUT",
        "/jobs/a",
        "{'queue':'q','handler':'h','cron_expression':'0 9 3 * *','exclude_policy':'previous_day','exclude':{'weekdays':['saturday']}}");
    advanceTo("01-02T10");
    String leases =
        server.admin.expect(200, "POST", "/queues/q/leases", "{'handlers':['h']}").body();
    assertHas("\"moved_from\":\"2026-01-03T09:00:00.000Z\"", leases);
  }

  private List<String> times(String fields) {
    String body =
        server.admin.expect(200, "POST", "/jobs?dry_run=true", job("b", fields + MOVING)).body();
    return Pattern.compile("\\d\\d-\\d\\dT\\d\\d")
        .matcher(body.substring(body.lastIndexOf("\"next\"")))
        .results()
        .map(MatchResult::group)
        .toList();
  }

  @Test
  void payrollRunsOnTheLastWorkingDay() {
    server.admin.expect(
        201,
        "PUT",
        "/calendars/c",
        "{'weekdays':['saturday','sunday'],'yearly':['03-30','03-31']}");
    assertEquals(
        List.of("01-30T08", "02-27T08", "03-27T08", "04-30T07", "05-29T07"),
        times("'cron_expression':'0 9 L * *','time_zone':'Europe/Berlin'"));
    assertEquals(
        List.of("01-02T09", "01-05T09", "01-06T09", "01-07T09", "01-08T09"),
        times("'cron_expression':'0 9 * * *'"));
    assertEquals(
        "02-27T09",
        times("'cron_expression':'0 9 L * *','start_date':'2026-01-31T00:00:00Z'").getFirst());
  }

  @Test
  void aFrequentJobContinuesAfterALongExclusion() {
    server.admin.expect(
        201,
        "PUT",
        "/calendars/c",
        "{'time_zone':'Europe/Berlin','periods':[{'from':'2026-01-01','to':'2026-11-30'}]}");
    assertEquals("11-30T23", times("'cron_expression':'0 * * * *'").getFirst());
  }

  @Test
  void aJobForWorkingDaysWarnsIfItCanMoveToAWeekend() {
    create("", ON_THE_5TH);
    String job = job("b", "'cron_expression':'0 9 * * MON-FRI'" + MOVING);
    assertHas(
        "previous_day moves an excluded Monday to Sunday", warnings(201, "POST", "/jobs", job));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTimeThatMovesIntoThePastRunsAtOnceAndOnlyOnce(boolean isOwn) {
    create("", ON_THE_5TH);
    advanceTo("01-04T12");
    assertHas(PASSED, exclude(",'01-05'", isOwn));
    assertEquals(1, server.scheduler.receiver.calls.size());
    assertEquals("", exclude(",'01-05','01-04'", isOwn));
    assertEquals("", exclude("", isOwn));
    assertEquals("01-04T09 02-05T09", runs());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theMisfirePolicyCanDropIt(boolean isOwn) {
    create("", ON_THE_5TH + ",'misfire_policy':'skip'");
    advanceTo("01-04T12");
    assertHas(PASSED, exclude(",'01-05'", isOwn));
    assertHas("already passed when it was scheduled", server.get("/jobs/a/executions"));
    assertEquals("02-05T09", runs());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTimeThatMovesWithinTheFutureDoesNotWarn(boolean isOwn) {
    create(",'01-05','01-04'", ON_THE_5TH);
    assertEquals("", exclude(",'01-05'", isOwn));
    assertEquals("01-04T09 02-05T09", runs());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",'01-05'"})
  void removingAHolidayDoesNotRepeatItsEarlyRun(String remaining) {
    create(",'01-05','01-04'", ON_THE_5TH);
    advanceTo("01-03T12");
    assertEquals("", exclude(remaining, false));
    assertEquals("01-03T09 02-05T09", runs());
  }

  @ParameterizedTest
  @ValueSource(strings = {"skip", "next_day"})
  void anotherPolicyDoesNotRepeatAnEarlyRun(String policy) {
    create(",'01-05'", ON_THE_5TH);
    advanceTo("01-04T12");
    server.admin.expect(200, "PATCH", "/jobs/a", "{'exclude_policy':'" + policy + "'}");
    assertEquals("01-04T09 02-05T09", runs());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPausedJobMovesIntoThePastWhenItIsResumed(boolean isOwn) {
    create("", ON_THE_5TH);
    advanceTo("01-04T12");
    server.post(200, "/jobs/a/pause", "{}");
    exclude(",'01-05'", isOwn);
    advanceTo("01-04T13");
    assertEquals(0, server.scheduler.receiver.calls.size());
    server.post(200, "/jobs/a/resume", "{}");
    assertEquals("01-04T09 02-05T09", runs());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBackfillDoesNotRepeatARunOfAnotherDay(boolean wasExcluded) {
    create(wasExcluded ? ",'01-05'" : "", ON_THE_5TH);
    advanceTo("01-06T12");
    exclude(wasExcluded ? "" : ",'01-05'", false);
    String period = "{'from':'2026-01-01T00:00:00Z','to':'2026-01-06T00:00:00Z'}";
    assertHas("\"taken\":0", server.admin.send("POST", "/jobs/a/backfill", period).body());
    assertEquals((wasExcluded ? "01-04T09" : "01-05T09") + " 02-05T09", runs());
  }

  @Test
  void eachTimeOfDayRunsOnce() {
    create(",'01-05'", "'cron_expression':'0 9,15 5 1 *'");
    advanceTo("01-04T12");
    assertEquals("", exclude("", false));
    assertEquals("01-04T09 01-05T15", runs());
  }

  @Test
  void aTimeThatMergesWithAPastRunDoesNotRunAgain() {
    create("", "'cron_expression':'0 9 3-6 1 *'");
    advanceTo("01-04T12");
    assertEquals("", exclude(",'01-05'", false));
    assertEquals("01-03T09 01-04T09 01-06T09", runs());
  }

  @Test
  void aRunUnderAnEarlierScheduleDoesNotPassForAnEarlyOne() {
    create("", "'cron_expression':'0 9 3 * *'");
    advanceTo("01-03T12");
    server.admin.expect(
        200, "PATCH", "/jobs/a", "{'cron_expression':'0 9 20 * *','start_date':'2026-01-01'}");
    exclude(",'01-20'", false);
    assertEquals("01-03T09 01-19T09", runs());
  }

  @Test
  void switchingFromSkipRunsTheSkippedMonth() {
    create(",'01-05'", ON_THE_5TH);
    server.admin.expect(200, "PATCH", "/jobs/a", "{'exclude_policy':'skip'}");
    server.admin.expect(200, "PATCH", "/jobs/a", "{'exclude_policy':'previous_day'}");
    assertHas("a later, excluded time", server.get("/jobs/a/explain?at=2026-01-04T09:00:00Z"));
    assertEquals("01-04T09 02-05T09", runs());
  }
}
