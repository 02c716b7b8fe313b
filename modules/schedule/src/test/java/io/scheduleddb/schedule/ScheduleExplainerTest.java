package io.scheduleddb.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.Explanation.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.Period;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleExplainerTest {
  private static final String BERLIN = "Europe/Berlin";
  private static final DstRules SKIP = new DstRules(DstRules.Gap.SKIP, DstRules.Overlap.ONCE);

  /// What is told of a schedule at a time, each reason with its code.
  private static List<String> told(Schedule schedule, String at) {
    JobSpec job = ScheduleSamples.of(schedule);
    Instant instant = OffsetDateTime.parse(at).toInstant();
    boolean due = instant.equals(ScheduleCalculator.next(job, instant.minusMillis(1)));
    return Stream.concat(
            Stream.of(due ? "due" : "not due"),
            ScheduleCalculator.grounds(job, instant).stream().map(ScheduleExplainerTest::line))
        .toList();
  }

  private static String line(Reason reason) {
    return reason.code() + ": " + reason.text();
  }

  private static Schedule cron(String expression) {
    return new Schedule.Cron(expression, BERLIN);
  }

  private static Schedule rule(String rule) {
    return ScheduleCalculator.recurrence(rule, Instant.parse("2026-01-01T08:00:00Z"), BERLIN);
  }

  @Test
  void namesEachFieldThatStandsAgainstALocalTime() {
    assertEquals(
        List.of("not due", "FIELD: hour is 10, not 9", "FIELD: minute is 5, not 0,30"),
        told(cron("0,30 9 * * *"), "2026-06-01T10:05:00+02:00"));
    assertEquals(
        List.of("not due", "FIELD: month is 6, not 1", "FIELD: second is 1, not 0"),
        told(cron("* * * JAN *"), "2026-06-01T10:05:01+02:00"));
    assertEquals(
        List.of("due", "SCHEDULE: the schedule names the local time 2026-06-01T09:30"),
        told(cron("0,30 9 * * *"), "2026-06-01T07:30:00Z"));
  }

  @Test
  void namesBothDayFieldsWhenOneWouldDo() {
    assertEquals(
        List.of(
            "not due", "FIELD: day_of_month is 2, not 1", "FIELD: day_of_week is 2 (TUE), not 1"),
        told(cron("0 9 1 * MON"), "2026-06-02T09:00:00+02:00"));
    assertEquals(
        List.of("not due", "FIELD: day_of_week is 6 (SAT), not 1-5"),
        told(cron("0 9 * * MON-FRI"), "2026-06-06T09:00:00+02:00"));
  }

  @Test
  void readsTheFieldsOfEachDialect() {
    Schedule quartz =
        new Schedule.Cron("5 0 9 ? * 2 2027", "UTC", Schedule.Dialect.QUARTZ, ScheduleSamples.DST);
    assertEquals(
        List.of(
            "not due",
            "FIELD: year is 2026, not 2027",
            "FIELD: day_of_week is 3 (TUE), not 2",
            "FIELD: second is 0, not 5"),
        told(quartz, "2026-06-02T09:00:00Z"));
  }

  @Test
  void tellsWhatBecameOfATimeThatTheClockLeftOut() {
    String wanted = "2026-03-29T02:30:00+01:00";
    assertEquals(
        List.of(
            "not due",
            "FIELD: hour is 3, not 2",
            "CLOCK_FORWARD: the clock was put forward over 2026-03-29T02:30, which was due at"
                + " 2026-03-29T01:00:00Z (dst_gap run_after)"),
        told(cron("30 2 * * *"), wanted));
    assertEquals(
        List.of(
            "due",
            "CLOCK_FORWARD: the clock was put forward over 2026-03-29T02:30, which is due at the"
                + " change (dst_gap run_after)"),
        told(cron("30 2 * * *"), "2026-03-29T01:00:00Z"));
    assertEquals(
        List.of(
            "not due",
            "FIELD: hour is 3, not 2",
            "CLOCK_FORWARD: the clock was put forward over 2026-03-29T02:30, which isn't due"
                + " (dst_gap skip)"),
        told(new Schedule.Cron("30 2 * * *", BERLIN, Schedule.Dialect.UNIX, SKIP), wanted));
  }

  @Test
  void tellsWhatBecomesOfATimeThatComesTwice() {
    String named = "SCHEDULE: the schedule names the local time 2026-10-25T02:30";
    String again = "CLOCK_BACK: the clock was put back, and shows this time again, which is due ";
    assertEquals(
        List.of("not due", named, again + "the first time only (dst_overlap once)"),
        told(cron("30 2 * * *"), "2026-10-25T02:30:00+01:00"));
    assertEquals(List.of("due", named), told(cron("30 2 * * *"), "2026-10-25T02:30:00+02:00"));
    assertEquals(
        List.of("due", named, again + "both times (dst_overlap twice)"),
        told(cron("30 * * * *"), "2026-10-25T02:30:00+01:00"));
  }

  @Test
  void countsFromTheAnchorOfAnInterval() {
    Instant anchor = Instant.parse("2026-01-01T08:00:00Z");
    Schedule exact = new Schedule.Every(Duration.ofMinutes(90), anchor);
    assertEquals(
        List.of(
            "not due",
            "INTERVAL: it is PT1H past a whole number of intervals of PT1H30M after the anchor"),
        told(exact, "2026-01-01T09:00:00Z"));
    assertEquals(
        List.of("not due", "START: anchor is later, at 2026-01-01T08:00:00Z"),
        told(exact, "2025-01-01T09:00:00Z"));
    Schedule civil = new Schedule.EveryPeriod(Period.ofDays(2), anchor, BERLIN);
    assertEquals(
        List.of("not due", "FIELD: time_of_day is 10:00, not 09:00"),
        told(civil, "2026-01-03T09:00:00Z"));
    assertEquals(
        List.of("not due", "INTERVAL: the date isn't one of every P2D"),
        told(civil, "2026-01-02T08:00:00Z"));
  }

  @Test
  void namesThePartOfARuleThatStandsAgainstIt() {
    assertEquals(
        List.of("not due", "FIELD: BYHOUR is 10, not 9"),
        told(rule("FREQ=DAILY"), "2026-01-02T09:00:00Z"));
    assertEquals(
        List.of("not due", "FIELD: day is 2026-01-02 (FR), not one of FREQ=WEEKLY;BYDAY=MO"),
        told(rule("FREQ=WEEKLY;BYDAY=MO"), "2026-01-02T08:00:00Z"));
    assertEquals(
        List.of(
            "not due", "RULE: its interval, or its places, pass over it: FREQ=DAILY;INTERVAL=2"),
        told(rule("FREQ=DAILY;INTERVAL=2"), "2026-01-02T08:00:00Z"));
    assertEquals(
        List.of("not due", "END: the rule ended with the local time 2026-01-02T09:00"),
        told(rule("FREQ=DAILY;COUNT=2"), "2026-01-03T08:00:00Z"));
    assertEquals(
        List.of("due", "SCHEDULE: the schedule names the local time 2026-01-02T12:00"),
        told(rule("FREQ=HOURLY"), "2026-01-02T11:00:00Z"));
  }

  @Test
  void saysWhenAOneTimeJobIsDue() {
    Schedule once = new Schedule.Once(Instant.parse("2026-01-01T08:00:00Z"));
    assertEquals(
        List.of("not due", "TIMESTAMP: the job is due once, at 2026-01-01T08:00:00Z"),
        told(once, "2026-01-02T08:00:00Z"));
  }
}
