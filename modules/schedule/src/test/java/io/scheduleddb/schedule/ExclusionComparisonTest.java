package io.scheduleddb.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.Exclusions.Hours;
import io.scheduleddb.api.schedule.Exclusions.Period;
import io.scheduleddb.api.schedule.Exclusions.Rule;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.schedule.exclusion.ExclusionCursor;
import io.scheduleddb.schedule.recurrence.RecurringSpans;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the indexed lookups with [NaiveExclusions] for random calendars.
class ExclusionComparisonTest {
  private static final int SEEDS = Integer.getInteger("seeds", 200);
  private static final LocalDateTime START = LocalDateTime.parse("2026-03-01T00:00");
  private static final Instant FROM = START.toInstant(ZoneOffset.UTC);
  private static final List<String> ZONES =
      List.of("UTC", "Europe/Berlin", "America/Santiago", "Australia/Lord_Howe");
  private static final List<Integer> MINUTES = List.of(1, 20, 90, 1_440, 4_000, 20_000);

  private final Random random = new Random();
  private RandomRules rules = new RandomRules(0);

  private void seed(int seed) {
    random.setSeed(seed * 7_919L);
    rules = new RandomRules(seed * 7_919L);
  }

  @Test
  @Tag("extended")
  void everySpanEndsWhereTheNaiveModelEndsIt() {
    int excluded = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      seed(seed);
      Exclusions calendar = calendar();
      String zone = any(ZONES);
      NaiveExclusions naive = new NaiveExclusions(List.of(calendar), zone);
      ExclusionCursor cursor = stored(calendar).forJobIn(zone).cursor();
      int stride = any(MINUTES);
      Instant at = FROM;
      for (int i = 0; i < 150; i++) {
        Instant end = naive.end(at);
        assertEquals(end, cursor.end(at), "seed " + seed + " at " + at);
        excluded += end == null ? 0 : 1;
        // Mostly forward; sometimes backward, or exactly to the edge of a span.
        at =
            end != null && random.nextBoolean()
                ? end.minusMillis(random.nextInt(2))
                : at.plus(Duration.ofMinutes(random.nextInt(-stride / 8, stride + 1)));
      }
    }
    assertTrue(excluded > 15 * SEEDS && excluded < 135 * SEEDS, excluded + " excluded");
  }

  @Test
  @Tag("extended")
  void dueTimesMatchTheNaiveModel() {
    for (int seed = 0; seed < SEEDS / 2; seed++) {
      seed(seed);
      List<Exclusions> calendars = List.of(calendar(), calendar());
      String zone = any(ZONES);
      JobSpec job = ScheduleSamples.of(new Schedule.Every(Duration.ofMinutes(any(MINUTES)), FROM));
      NaiveExclusions naive = new NaiveExclusions(calendars, zone);
      DueSearch search =
          new DueSearch(job, calendars.stream().map(each -> stored(each).forJobIn(zone)).toList());
      Instant due = FROM;
      for (int i = 0; i < 30 && due != null; i++) {
        Instant expected = naive.next(job, due);
        assertEquals(expected, search.next(due), "seed " + seed + " after " + due);
        due = expected;
      }
    }
  }

  private static ExcludedTimes stored(Exclusions calendar) {
    Exclusions parsed = Exclusions.parse(calendar.text());
    assertEquals(calendar, parsed);
    return ExcludedTimes.of(parsed);
  }

  private Exclusions calendar() {
    List<Period> periods = new ArrayList<>(some(4, this::localPeriod));
    periods.addAll(some(4, this::exactPeriod));
    return new Exclusions(
        random.nextBoolean() ? Exclusions.JOB_ZONE : any(ZONES),
        new TreeSet<>(some(6, () -> time().toLocalDate())),
        new TreeSet<>(some(3, () -> MonthDay.from(time()))),
        new TreeSet<>(some(2, () -> any(List.of(DayOfWeek.values())))),
        some(4, this::hours),
        periods,
        some(4, this::rule));
  }

  private Hours hours() {
    LocalTime from = time().toLocalTime();
    return new Hours(from, from.plusMinutes(30L * random.nextInt(1, 12)));
  }

  private Period localPeriod() {
    LocalDateTime from = time();
    return new Period.Local(from, from.plusMinutes(any(MINUTES)).plusSeconds(random.nextInt(2)));
  }

  private Period exactPeriod() {
    Instant from = time().toInstant(ZoneOffset.UTC);
    return new Period.Exact(
        from, from.plusSeconds(60L * any(MINUTES)).plusMillis(random.nextInt(2)));
  }

  private Rule rule() {
    while (true) {
      String end = any(List.of("", "", "", ";COUNT=40", ";UNTIL=20260405T013000Z"));
      Duration length = Duration.ofMinutes(any(MINUTES)).plusMillis(random.nextInt(2));
      String zone = random.nextBoolean() ? null : any(ZONES);
      LocalDateTime start = time().minusDays(random.nextInt(400));
      Rule rule = new Rule(rules.rule() + end, start, length, zone, null, new TreeSet<>());
      try {
        TreeSet<LocalDateTime> except =
            new TreeSet<>(RecurringSpans.startTimes(rule, START, START.plusYears(1), 12));
        except.removeIf(_ -> random.nextBoolean());
        return ScheduleCalculator.rule(new Rule(rule.rrule(), start, length, zone, null, except));
      } catch (IllegalArgumentException neverDueOrTooFrequent) {
        // Calendars reject such a rule, so try another.
      }
    }
  }

  private LocalDateTime time() {
    return START.plusMinutes(30L * random.nextInt(48 * 45));
  }

  private <T> List<T> some(int max, Supplier<T> next) {
    return Stream.generate(next).limit(random.nextInt(max + 1)).toList();
  }

  private <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
