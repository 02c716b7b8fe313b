package io.scheduleddb.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.Exclusions.Hours;
import io.scheduleddb.api.schedule.Exclusions.Period;
import io.scheduleddb.api.schedule.Exclusions.Rule;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.schedule.recurrence.RecurringSpans;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ExcludedTimesTest {
  private static final String BERLIN = "Europe/Berlin";

  private static Exclusions all(
      String zone, List<Hours> hours, List<Period> periods, List<Rule> rules, DayOfWeek... days) {
    return new Exclusions(
        zone,
        new TreeSet<>(),
        new TreeSet<>(),
        new TreeSet<>(List.of(days)),
        hours,
        periods,
        rules);
  }

  private static Exclusions hours(String zone, String from, String to) {
    Hours hours = new Hours(LocalTime.parse(from), LocalTime.parse(to));
    return all(zone, List.of(hours), List.of(), List.of());
  }

  private static Rule rule(String rrule, String start, Duration length, String... except) {
    TreeSet<LocalDateTime> exceptions = new TreeSet<>();
    List.of(except).forEach(each -> exceptions.add(LocalDateTime.parse(each)));
    return new Rule(rrule, LocalDateTime.parse(start), length, null, null, exceptions);
  }

  private static Exclusions rules(String zone, Rule... rules) {
    return all(zone, List.of(), List.of(), List.of(rules));
  }

  private static @Nullable Instant end(Exclusions exclusions, String at) {
    return ExcludedTimes.of(exclusions).end(at(at));
  }

  private static Instant at(String text) {
    return OffsetDateTime.parse(text).toInstant();
  }

  @Test
  void hoursCanSpanMidnight() {
    Exclusions night = hours("UTC", "22:00", "06:00");
    assertEquals(at("2026-01-02T06:00Z"), end(night, "2026-01-01T22:00Z"));
    assertEquals(at("2026-01-02T06:00Z"), end(night, "2026-01-02T05:59:59.999Z"));
    assertNull(end(night, "2026-01-02T06:00Z"));
    assertNull(end(night, "2026-01-01T21:59:59.999Z"));
  }

  @Test
  void aSpanIsEvaluatedAgainAfterADstTransition() {
    // 02:00 to 03:00 occurs twice, and only the second half of that hour is excluded.
    Exclusions half = hours(BERLIN, "02:30", "03:30");
    assertEquals(at("2026-10-25T02:00+01:00"), end(half, "2026-10-25T02:40+02:00"));
    assertNull(end(half, "2026-10-25T02:10+01:00"));
    assertEquals(at("2026-10-25T03:30+01:00"), end(half, "2026-10-25T02:40+01:00"));
    assertEquals(
        at("2026-03-29T03:00+02:00"),
        end(hours(BERLIN, "01:00", "02:30"), "2026-03-29T01:30+01:00"));
  }

  @Test
  void aRuleListsTheStartsOfItsSpans() {
    Rule rule =
        rule("FREQ=DAILY;COUNT=4", "2026-01-01T22:00", Duration.ofDays(2), "2026-01-03T22:00");
    LocalDateTime second = LocalDateTime.parse("2026-01-02T22:00");
    LocalDateTime last = second.plusDays(2);
    assertEquals(
        List.of(second, last), RecurringSpans.startTimes(rule, second, last.plusDays(9), 9));
    assertEquals(List.of(second), RecurringSpans.startTimes(rule, second, last, 9));
    assertEquals(List.of(second), RecurringSpans.startTimes(rule, second, last.plusDays(9), 1));
  }

  @Test
  void weekdaysInARowAreOneSpan() {
    Exclusions weekend =
        all("UTC", List.of(), List.of(), List.of(), DayOfWeek.SATURDAY, DayOfWeek.SUNDAY);
    assertEquals(at("2026-01-05T00:00Z"), end(weekend, "2026-01-03T12:00Z"));
    Exclusions always = all("UTC", List.of(), List.of(), List.of(), DayOfWeek.values());
    assertEquals(Instant.MAX, end(always, "2026-01-03T12:00Z"));
  }

  @Test
  void overlappingPeriodsAreMerged() {
    Period first = new Period.Exact(at("2026-01-01T00:00Z"), at("2026-01-03T00:00Z"));
    Period within = new Period.Exact(at("2026-01-01T12:00Z"), at("2026-01-02T00:00Z"));
    Period later = new Period.Exact(at("2026-01-02T12:00Z"), at("2026-01-04T00:00Z"));
    Period next = new Period.Exact(at("2026-01-04T00:00Z"), at("2026-01-05T00:00Z"));
    Exclusions exclusions = all("UTC", List.of(), List.of(later, first, within, next), List.of());
    assertEquals(at("2026-01-05T00:00Z"), end(exclusions, "2026-01-01T00:00Z"));
  }

  @Test
  void rulesHaveALengthAnEndAndExceptions() {
    Rule noon =
        rule("FREQ=DAILY;COUNT=3", "2026-01-01T12:00", Duration.ofHours(30), "2026-01-02T12:00");
    Exclusions exclusions = rules("UTC", ScheduleCalculator.rule(noon));
    assertEquals(at("2026-01-02T18:00Z"), end(exclusions, "2026-01-02T13:00Z"));
    assertNull(end(exclusions, "2026-01-02T18:00Z"));
    assertEquals(at("2026-01-04T18:00Z"), end(exclusions, "2026-01-04T17:59Z"));
    assertNull(end(exclusions, "2026-01-04T18:00Z"));
    Rule until = rule("FREQ=DAILY;UNTIL=20260102T110000Z", "2026-01-01T12:00", Duration.ofHours(1));
    assertEquals(at("2026-01-02T13:00+01:00"), end(rules(BERLIN, until), "2026-01-02T12:00+01:00"));
    assertNull(end(rules(BERLIN, until), "2026-01-03T12:00+01:00"));
  }

  @Test
  void rejectsRulesThatAreTooFrequentOrNeverDue() {
    Rule fine = rule("FREQ=MINUTELY", "2026-01-01T12:00", Duration.ofSeconds(1));
    assertThrows(IllegalArgumentException.class, () -> ScheduleCalculator.rule(fine));
    Rule never =
        rule("FREQ=YEARLY;BYMONTH=2;BYMONTHDAY=30", "2026-01-01T12:00", Duration.ofDays(1));
    assertThrows(IllegalArgumentException.class, () -> ScheduleCalculator.rule(never));
  }

  /// Compares with a minute-by-minute evaluation of the definition, across both DST transitions.
  @Test
  @Tag("extended")
  void agreesWithAMinuteByMinuteEvaluation() {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    for (int i = 0; i < 300; i++) {
      boolean spring = random.nextBoolean();
      Instant start = at(spring ? "2026-03-28T12:00Z" : "2026-10-24T12:00Z");
      Exclusions drawn = drawn(random, LocalDateTime.ofInstant(start, ZoneId.of(BERLIN)));
      int every = 1 + random.nextInt(90);
      JobSpec job = ScheduleSamples.of(new Schedule.Every(Duration.ofMinutes(every), start));
      List<Instant> naive = new ArrayList<>();
      for (int minute = every; minute <= 36 * 60; minute += every) {
        Instant due = start.plusSeconds(60L * minute);
        if (!excludes(drawn, due)) {
          naive.add(due);
        }
      }
      List<Instant> found =
          ScheduleCalculator.next(job, start, List.of(ExcludedTimes.of(drawn)), naive.size());
      assertEquals(naive, found, "seed " + seed + ": " + drawn);
    }
  }

  private static Exclusions drawn(Random random, LocalDateTime near) {
    LocalTime time = LocalTime.of(random.nextInt(24), 10 * random.nextInt(6));
    LocalDateTime from = near.plusMinutes(10L * random.nextInt(200));
    return new Exclusions(
        BERLIN,
        new TreeSet<>(random.nextInt(4) == 0 ? List.of(near.toLocalDate()) : List.of()),
        new TreeSet<>(
            random.nextInt(4) == 0 ? List.of(MonthDay.from(near.plusDays(1))) : List.of()),
        new TreeSet<>(random.nextInt(4) == 0 ? List.of(near.getDayOfWeek()) : List.of()),
        random.nextBoolean()
            ? List.of(new Hours(time, time.plusMinutes(10 + 10 * random.nextInt(120))))
            : List.of(),
        List.of(new Period.Local(from, from.plusMinutes(10L * (1 + random.nextInt(100))))),
        List.of());
  }

  private static boolean excludes(Exclusions all, Instant due) {
    LocalDateTime local = LocalDateTime.ofInstant(due, ZoneId.of(all.zone()));
    LocalDate date = local.toLocalDate();
    LocalTime time = local.toLocalTime();
    return all.dates().contains(date)
        || all.yearly().contains(MonthDay.from(date))
        || all.weekdays().contains(date.getDayOfWeek())
        || all.hours().stream()
            .anyMatch(hours ->
                hours.from().isBefore(hours.to())
                    ? !time.isBefore(hours.from()) && time.isBefore(hours.to())
                    : !time.isBefore(hours.from()) || time.isBefore(hours.to()))
        || all.periods().stream()
            .map(Period.Local.class::cast)
            .anyMatch(period -> !local.isBefore(period.from()) && local.isBefore(period.to()));
  }
}
