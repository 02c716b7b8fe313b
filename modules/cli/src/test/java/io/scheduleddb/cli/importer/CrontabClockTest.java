package io.scheduleddb.cli.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.schedule.ScheduleCalculator;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the reference implementation of cron's schedule.
class CrontabClockTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  private static List<String> next(String expression, String after, int count) {
    CrontabClock clock = CrontabClock.of(expression);
    assertNotNull(clock);
    return clock.next(Instant.parse(after), BERLIN, count).stream()
        .map(each -> each.toOffsetDateTime().toString())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "0 7 * * 1-5, 2026-12-27T00:00:00Z, 2026-12-28T07:00+01:00",
    // The step restarts every hour.
    "*/35 * * * *, 2026-12-27T00:10:00Z, 2026-12-27T01:35+01:00",
    "0 0 13 * FRI, 2026-12-27T00:00:00Z, 2027-01-01T00:00+01:00",
    "0 0 29 2 *, 2026-12-27T00:00:00Z, 2028-02-29T00:00+01:00",
    "@weekly, 2026-12-24T00:00:00Z, 2026-12-27T00:00+01:00",
    "0 12 * * 7, 2026-12-24T00:00:00Z, 2026-12-27T12:00+01:00",
  })
  void parsesTheSyntaxOfCron(String expression, String after, String expected) {
    assertEquals(List.of(expected), next(expression, after, 1));
  }

  @Test
  void followsTheWallClockAcrossDstTransitions() {
    assertEquals(List.of("2027-03-29T02:30+02:00"), next("30 2 * * *", "2027-03-27T12:00:00Z", 1));
    assertEquals(
        List.of("2026-10-25T02:30+02:00", "2026-10-25T02:30+01:00"),
        next("30 2 * * *", "2026-10-24T12:00:00Z", 2));
  }

  @Test
  void leavesExtendedSyntaxToTheServer() {
    assertNull(CrontabClock.of("0~30 * * * *"));
    assertNull(CrontabClock.of("0 0 L * *"));
    assertThrows(CliException.class, () -> CrontabClock.of("61 * * * *"));
    assertThrows(CliException.class, () -> CrontabClock.of("* * * * monday"));
  }

  /// The server has its own cron parser. Both must agree, except at DST transitions.
  @Test
  void agreesWithTheServer() {
    Random random = new Random(20_261_223);
    ZoneId utc = ZoneId.of("UTC");
    for (int i = 0; i < 500; i++) {
      String expression = expression(random);
      Instant after = Instant.ofEpochSecond(1_780_000_000L + random.nextInt(100_000_000));
      Schedule.Cron cron = ScheduleCalculator.read(new Schedule.Cron(expression, "UTC"));
      CrontabClock clock = CrontabClock.of(expression);
      assertNotNull(clock);
      List<Instant> ours =
          clock.next(after, utc, 3).stream().map(ZonedDateTime::toInstant).toList();
      assertEquals(ScheduleCalculator.next(job(cron), after, 3), ours, expression + " " + after);
    }
  }

  /// Returns a job in which only the schedule matters.
  private static JobSpec job(Schedule schedule) {
    return new JobSpec(
        new JobId("any"),
        schedule,
        Bounds.NONE,
        new Policies(
            Policies.Misfire.FIRE_ALL, Policies.Overlap.SKIP, Policies.Guarantee.AT_LEAST_ONCE),
        new Target(
            "http://a/", "POST", List.of(), null, Target.Body.ENVELOPE, Duration.ofSeconds(1)),
        RetryPolicy.DEFAULT,
        new TreeMap<>(),
        null);
  }

  private static String expression(Random random) {
    return field(random, 0, 59)
        + " "
        + field(random, 0, 23)
        + " "
        + (random.nextBoolean() ? "*" : field(random, 1, 28))
        + " "
        + (random.nextInt(4) > 0 ? "*" : field(random, 1, 12))
        + " "
        + (random.nextBoolean() ? "*" : field(random, 0, 6));
  }

  private static String field(Random random, int least, int most) {
    int from = least + random.nextInt(most - least + 1);
    int to = from + random.nextInt(most - from + 1);
    return switch (random.nextInt(5)) {
      case 0 -> "*";
      case 1 -> "*/" + (1 + random.nextInt(most));
      case 2 -> from + "-" + to;
      case 3 -> from + "-" + to + "/" + (1 + random.nextInt(5)) + "," + least;
      default -> String.valueOf(from);
    };
  }
}
