package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.HOURLY;
import static io.scheduleddb.web.GraphFixture.assertHas;
import static io.scheduleddb.web.GraphFixture.job;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Calendars warn when their dates run out, and can move a job's times. Today is 2026-01-02.
@Tag("extended")
class CalendarDatesTest {
  private static final String MOVING = ",'exclude_policy':'next_day','exclude_calendars':['c']";
  private final GraphFixture server = new GraphFixture();

  @AfterEach
  void close() {
    server.close();
  }

  private String warnings(int status, String method, String path, String body) {
    return String.join(
        " ", server.admin.expect(status, method, path, body).headers().allValues("Warning"));
  }

  private String previewCalendar(String body) {
    return warnings(200, "PUT", "/calendars/c?dry_run=true", body);
  }

  private List<String> times(String fields) {
    String body =
        server.admin.expect(200, "POST", "/jobs?dry_run=true", job("a", fields + MOVING)).body();
    return Pattern.compile("\\d\\d-\\d\\dT\\d\\d")
        .matcher(body.substring(body.lastIndexOf("\"next\"")))
        .results()
        .map(MatchResult::group)
        .toList();
  }

  @Test
  void onlyEntriesThatEndWithinSixtyDaysWarn() {
    assertHas("ran out on 2025-12-25", previewCalendar("{'dates':['2025-12-25']}"));
    assertHas(
        "run out on 2026-03-03",
        previewCalendar(
            "{'dates':['2025-12-25'],'periods':[{'from':'2026-03-01','to':'2026-03-03'}]}"));
    assertHas(
        "ran out on 2025-06-01",
        previewCalendar(
            "{'rules':[{'rrule':'FREQ=DAILY;UNTIL=20250601T000000Z','start':'2025-01-01T00:00:00'}]}"));
    assertEquals("", previewCalendar("{'dates':['2025-12-25','2026-03-04']}"));
    assertEquals("", previewCalendar("{'weekdays':['sunday'],'yearly':['12-25']}"));
  }

  @Test
  void aStoredCalendarWarnsLater() {
    assertEquals("", warnings(201, "PUT", "/calendars/c", "{'dates':['2025-12-25','2026-03-04']}"));
    assertFalse(server.get("/calendars").contains("dates_end_on"));
    assertHas("calendars_expiring 0", metrics());
    server.advanceHours(24);
    assertHas("'dates_end_on':'2026-03-04'", server.get("/calendars"));
    assertHas("calendars_expiring 1", metrics());
    String job = job("a", HOURLY + ",'exclude_calendars':['c']");
    assertHas("calendar c run out", warnings(201, "POST", "/jobs", job));
    assertHas("run out", warnings(200, "PUT", "/calendars/c", server.get("/calendars/c")));
  }

  @Test
  void aJobsOwnDatesWarnOnlyOnceTheyHavePassed() {
    String fields = HOURLY + ",'exclude':{'dates':['%s']}";
    assertHas(
        "exclude ran out on 2025-12-25",
        warnings(201, "POST", "/jobs", job("a", fields.formatted("2025-12-25"))));
    assertEquals("", warnings(201, "POST", "/jobs", job("b", fields.formatted("2026-01-06"))));
  }

  private String moveWarnings(int status, String fields) {
    return warnings(status, "POST", "/jobs?dry_run=true", job("a", fields + MOVING));
  }

  @Test
  void aJobForWorkingDaysWarnsIfItCanMoveToAWeekend() {
    String weekdays = "'cron_expression':'0 9 * * MON-FRI','time_zone':'Pacific/Auckland'";
    assertEquals("", moveWarnings(400, weekdays));
    server.admin.expect(201, "PUT", "/calendars/c", "{'time_zone':'job','yearly':['12-25']}");
    assertHas("Friday to Saturday", moveWarnings(200, weekdays));
    assertHas("Friday to Saturday", moveWarnings(200, "'rrule':'FREQ=WEEKLY;BYDAY=FR;BYHOUR=9'"));
    assertHas(
        "Friday to Sunday", moveWarnings(200, weekdays + ",'exclude':{'weekdays':['saturday']}"));
    assertEquals("", moveWarnings(400, weekdays.replace("Auckland", "Nowhere")));
    for (String days : List.of("* * *", "1 * *", "* * MON", "* * MON-SAT")) {
      assertEquals("", moveWarnings(200, "'cron_expression':'0 9 " + days + "'"), days);
    }
    assertEquals("", moveWarnings(200, weekdays + ",'exclude':{'weekdays':['saturday','sunday']}"));
  }

  private String metrics() {
    return server.get("/metrics").replaceAll("\\{[^}]*}", "");
  }

  @Test
  void excludedTimesMoveToTheNextAllowedDayAndMerge() {
    server.admin.expect(
        201,
        "PUT",
        "/calendars/c",
        "{'weekdays':['saturday','sunday'],'yearly':['01-01','05-01']}");
    assertEquals(
        List.of("01-02T08", "02-02T08", "03-02T08", "04-01T07", "05-04T07"),
        times("'cron_expression':'0 9 1 * *','time_zone':'Europe/Berlin'"));
    assertEquals(
        List.of("01-02T09", "01-05T09", "01-06T09", "01-07T09", "01-08T09"),
        times("'cron_expression':'0 9 * * *'"));
    assertEquals(
        List.of("03-30T07"),
        times(
            "'cron_expression':'0 9 * * SAT','time_zone':'Europe/Berlin',"
                + "'start_date':'2026-03-27T00:00:00Z','last_date':'2026-04-05'"));
    server.admin.expect(400, "POST", "/jobs", job("a", "'interval':'30m'" + MOVING));
    server.admin.expect(400, "POST", "/jobs", job("a", "'delay':'1h','exclude_policy':'next_day'"));
  }

  @Test
  void aMoveIsLimitedToSixtyDays() {
    server.admin.expect(
        201, "PUT", "/calendars/c", "{'periods':[{'from':'2026-01-02','to':'2026-06-09'}]}");
    assertEquals(
        List.of("06-10T09", "04-11T09"), times("'cron_expression':'0 9 11 4 *'").subList(0, 2));
    assertEquals("04-10T09", times("'cron_expression':'0 9 10 4 *'").getFirst());
  }

  @Test
  void excludingADayDoesNotRepeatItsRun() {
    server.admin.expect(201, "PUT", "/calendars/c", "{'yearly':['07-01']}");
    server.create("a", "'cron_expression':'0 4 2 * *'" + MOVING);
    server.create("b", "'cron_expression':'0 4 2 * *'" + MOVING);
    server.advanceHours(2);
    server.admin.expect(200, "PATCH", "/jobs/b", "{'exclude':{'dates':['2026-01-02']}}");
    assertHas("'next_due':'2026-02-02T04", server.get("/jobs/b"));
    server.admin.expect(200, "PUT", "/calendars/c", "{'yearly':['01-02','02-02']}");
    server.advanceHours(1);
    assertHas("'next_due':'2026-02-03T04", server.get("/jobs/a"));
  }

  @Test
  void removingAPastHolidayKeepsItsMovedRun() {
    server.admin.expect(201, "PUT", "/calendars/c", "{'yearly':['01-02']}");
    server.create("a", "'cron_expression':'0 4 2 * *'" + MOVING);
    server.advanceHours(2);
    server.admin.expect(200, "PUT", "/calendars/c", "{'yearly':['07-01']}");
    server.advanceHours(1);
    assertHas("'next_due':'2026-01-03T04", server.get("/jobs/a"));
    server.admin.expect(200, "PUT", "/calendars/c", "{'yearly':['01-03']}");
    server.advanceHours(1);
    assertHas("'next_due':'2026-01-04T04", server.get("/jobs/a"));
    server.advanceHours(46);
    assertEquals(List.of("a"), server.called());
    assertHas("'next_due':'2026-02-02T04", server.get("/jobs/a"));
  }

  @Test
  void aMovedTimeIsExplainedAndRuns() {
    server.admin.expect(201, "PUT", "/calendars/c", "{'weekdays':['friday']}");
    server.create("a", "'cron_expression':'0 4 2 * *'" + MOVING);
    assertHas("excluded time here", server.get("/jobs/a/explain?at=2026-01-03T04:00:00Z"));
    server.advanceHours(24);
    assertEquals(List.of(), server.called());
    server.advanceHours(2);
    assertEquals(List.of("a"), server.called());
  }
}
