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

  /// Returns the explanation of a schedule at a time, with the code of each reason.
  private static List<String> explain(Schedule schedule, String at) {
    JobSpec job = ScheduleSamples.of(schedule);
    Instant instant = OffsetDateTime.parse(at).toInstant();
    boolean due = instant.equals(ScheduleCalculator.next(job, instant.minusMillis(1)));
    return Stream.concat(
            Stream.of(due ? "due" : "not due"),
            ScheduleCalculator.reasons(job, instant).stream().map(ScheduleExplainerTest::line))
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
  void namesEachFieldThatDoesNotMatch() {
    assertEquals(
        List.of("not due", "FIELD: hour is 10, not 9", "FIELD: minute is 5, not 0,30"),
        explain(cron("0,30 9 * * *"), "2026-06-01T10:05:00+02:00"));
    assertEquals(
        List.of("not due", "FIELD: month is 6, not 1", "FIELD: second is 1, not 0"),
        explain(cron("* * * JAN *"), "2026-06-01T10:05:01+02:00"));
    assertEquals(
        List.of("due", "SCHEDULE: the schedule matches the local time 2026-06-01T09:30"),
        explain(cron("0,30 9 * * *"), "2026-06-01T07:30:00Z"));
  }

  @Test
  void namesBothDayFieldsWhenEitherWouldSuffice() {
    assertEquals(
        List.of(
            "not due", "FIELD: day_of_month is 2, not 1", "FIELD: day_of_week is 2 (TUE), not 1"),
        explain(cron("0 9 1 * MON"), "2026-06-02T09:00:00+02:00"));
    assertEquals(
        List.of("not due", "FIELD: day_of_week is 6 (SAT), not 1-5"),
        explain(cron("0 9 * * MON-FRI"), "2026-06-06T09:00:00+02:00"));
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
        explain(quartz, "2026-06-02T09:00:00Z"));
  }

  @Test
  void explainsASkippedLocalTime() {
    String wanted = "2026-03-29T02:30:00+01:00";
    assertEquals(
        List.of(
            "not due",
            "FIELD: hour is 3, not 2",
            "CLOCK_FORWARD: a DST transition skipped 2026-03-29T02:30, which was due at"
                + " 2026-03-29T01:00:00Z (dst_gap run_after)"),
        explain(cron("30 2 * * *"), wanted));
    assertEquals(
        List.of(
            "due",
            "CLOCK_FORWARD: a DST transition skipped 2026-03-29T02:30, which is due at the"
                + " transition (dst_gap run_after)"),
        explain(cron("30 2 * * *"), "2026-03-29T01:00:00Z"));
    assertEquals(
        List.of(
            "not due",
            "FIELD: hour is 3, not 2",
            "CLOCK_FORWARD: a DST transition skipped 2026-03-29T02:30, which isn't due"
                + " (dst_gap skip)"),
        explain(new Schedule.Cron("30 2 * * *", BERLIN, Schedule.Dialect.UNIX, SKIP), wanted));
  }

  @Test
  void explainsARepeatedLocalTime() {
    String named = "SCHEDULE: the schedule matches the local time 2026-10-25T02:30";
    String again = "CLOCK_BACK: a DST transition repeats this local time, which is due ";
    assertEquals(
        List.of("not due", named, again + "only the first time (dst_overlap once)"),
        explain(cron("30 2 * * *"), "2026-10-25T02:30:00+01:00"));
    assertEquals(List.of("due", named), explain(cron("30 2 * * *"), "2026-10-25T02:30:00+02:00"));
    assertEquals(
        List.of("due", named, again + "both times (dst_overlap twice)"),
        explain(cron("30 * * * *"), "2026-10-25T02:30:00+01:00"));
  }

  @Test
  void countsFromTheAnchorOfAnInterval() {
    Instant anchor = Instant.parse("2026-01-01T08:00:00Z");
    Schedule exact = new Schedule.Every(Duration.ofMinutes(90), anchor);
    assertEquals(
        List.of(
            "not due",
            "INTERVAL: it is 1 hour past a whole number of intervals of 1 hour 30 minutes after the anchor"),
        explain(exact, "2026-01-01T09:00:00Z"));
    assertEquals(
        List.of("not due", "START: anchor is later, at 2026-01-01T08:00:00Z"),
        explain(exact, "2025-01-01T09:00:00Z"));
    Schedule civil = new Schedule.EveryPeriod(Period.ofDays(2), anchor, BERLIN);
    assertEquals(
        List.of("not due", "FIELD: time_of_day is 10:00, not 09:00"),
        explain(civil, "2026-01-03T09:00:00Z"));
    assertEquals(
        List.of("not due", "INTERVAL: the date doesn't match the interval P2D"),
        explain(civil, "2026-01-02T08:00:00Z"));
  }

  @Test
  void namesTheRulePartThatDoesNotMatch() {
    assertEquals(
        List.of("not due", "FIELD: BYHOUR is 10, not 9"),
        explain(rule("FREQ=DAILY"), "2026-01-02T09:00:00Z"));
    assertEquals(
        List.of("not due", "FIELD: day is 2026-01-02 (FR), not one of FREQ=WEEKLY;BYDAY=MO"),
        explain(rule("FREQ=WEEKLY;BYDAY=MO"), "2026-01-02T08:00:00Z"));
    assertEquals(
        List.of("not due", "RULE: the rule's INTERVAL or BYSETPOS skips it: FREQ=DAILY;INTERVAL=2"),
        explain(rule("FREQ=DAILY;INTERVAL=2"), "2026-01-02T08:00:00Z"));
    assertEquals(
        List.of("not due", "END: the rule ended at the local time 2026-01-02T09:00"),
        explain(rule("FREQ=DAILY;COUNT=2"), "2026-01-03T08:00:00Z"));
    assertEquals(
        List.of("due", "SCHEDULE: the schedule matches the local time 2026-01-02T12:00"),
        explain(rule("FREQ=HOURLY"), "2026-01-02T11:00:00Z"));
  }

  @Test
  void reportsWhenAOneTimeJobIsDue() {
    Schedule once = new Schedule.Once(Instant.parse("2026-01-01T08:00:00Z"));
    assertEquals(
        List.of("not due", "TIMESTAMP: the job's only scheduled time is 2026-01-01T08:00:00Z"),
        explain(once, "2026-01-02T08:00:00Z"));
  }
}
