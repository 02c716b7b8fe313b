package io.scheduleddb.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.PayloadCodec;
import io.scheduleddb.junit.ScheduledDbExtension;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.scheduling.support.CronExpression;

/// Compares the times of declared jobs on a node with those of Spring's `CronExpression`.
@Timeout(600)
class CronComparisonIT {
  @RegisterExtension
  static final ScheduledDbExtension NODE = ScheduledDbExtension.startingAt("2016-01-01T00:00:00Z");

  private static final int EXPRESSIONS = Integer.getInteger("cron.expressions", 500);
  private static final List<String> ZONES =
      List.of(
          "UTC",
          "Europe/Berlin",
          "America/New_York",
          "Australia/Sydney",
          "America/Santiago",
          "America/Sao_Paulo",
          "Europe/London");

  private static List<Instant> preview(NewJob job, Instant after) {
    return NODE.client().jobs().preview(job.startDate(after.plusSeconds(1)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 */60 * * * *    | 2027-01-01T00:10Z | 2027-01-01T01:00Z | 2027-01-01T02:00Z
          */60 * * * * *    | 2027-01-01T00:10Z | 2027-01-01T00:11Z | 2027-01-01T00:12Z
          0 0 */24 * * *    | 2027-01-01T00:10Z | 2027-01-01T23:00Z | 2027-01-02T23:00Z
          0 5/90 * * * ?    | 2027-01-01T00:10Z | 2027-01-01T01:05Z | 2027-01-01T02:05Z
          @HOURLY           | 2027-10-31T00:10Z | 2027-10-31T01:00Z | 2027-10-31T02:00Z
          0 */15 * * * *    | 2027-10-31T00:40Z | 2027-10-31T00:45Z | 2027-10-31T01:00Z
          0 30 2 * * *      | 2027-10-31T00:00Z | 2027-10-31T00:30Z | 2027-11-01T01:30Z
          0 30 * * * *      | 2027-03-28T00:00Z | 2027-03-28T00:30Z | 2027-03-28T01:30Z
          0 30 2 * * *      | 2027-03-28T00:00Z | 2027-03-28T01:00Z | 2027-03-29T00:30Z
          0 30 2/24 * * *   | 2027-03-28T00:00Z | 2027-03-28T01:00Z | 2027-03-29T00:30Z
          0 0 1 29 2 MON    | 2027-01-01T00:00Z | 2044-02-29T00:00Z | 2072-02-29T00:00Z
          """)
  void runsInBerlinAt(
      String cron, OffsetDateTime after, OffsetDateTime first, OffsetDateTime second) {
    NewJob job = CronSchedule.job(cron, ZoneId.of("Europe/Berlin")).orElseThrow();
    assertEquals(
        List.of(first.toInstant(), second.toInstant()),
        preview(job, after.toInstant()).subList(0, 2));
  }

  @Test
  void everyExpressionRunsAtSpringsTimesOrIsRejectedAtStartup() {
    List<String> differences = new ArrayList<>();
    int compared = 0;
    for (int seed = 0; seed < EXPRESSIONS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      String cron = new RandomSpringCron(random).next();
      ZoneId zone = ZoneId.of(ZONES.get(random.nextInt(ZONES.size())));
      Optional<NewJob> job;
      try {
        job = CronSchedule.job(cron, zone);
      } catch (IllegalArgumentException e) {
        assertTrue(
            e.getMessage().startsWith("cron is \"" + cron + "\"; instead of"), e.getMessage());
        continue;
      }
      ZonedDateTime after = shortlyBeforeATransition(zone, random);
      try {
        compare(CronExpression.parse(cron), job, after);
        compared++;
      } catch (AssertionError | ApiException e) {
        differences.add("\n" + cron + " after " + after + ": " + e.getMessage());
      }
    }
    assertEquals(List.of(), differences);
    assertTrue(compared > EXPRESSIONS * 0.9, "compared only " + compared);
  }

  /// Uses past years, because the node and this JVM may have different time zone databases.
  private static ZonedDateTime shortlyBeforeATransition(ZoneId zone, SplittableRandom random) {
    Instant day = Instant.parse("2017-01-01T00:00:00Z").plus(Duration.ofDays(random.nextInt(2000)));
    ZoneOffsetTransition change = zone.getRules().nextTransition(day);
    return (change == null ? day : change.getInstant())
        .minusSeconds(1 + random.nextInt(1 << random.nextInt(1, 18)))
        .atZone(zone);
  }

  private static void compare(CronExpression spring, Optional<NewJob> job, ZonedDateTime after) {
    if (job.isEmpty()) {
      assertEquals(null, spring.next(after));
      return;
    }
    boolean runsOnce = job.get().toJson(PayloadCodec.plain()).value("dst_overlap") == null;
    ZonedDateTime previous = after;
    for (Instant instant : preview(job.get(), after.toInstant())) {
      ZonedDateTime ours = instant.atZone(after.getZone());
      ZonedDateTime theirs = spring.next(previous);
      while (runsOnce && theirs != null && isRepeated(theirs) && theirs.isBefore(ours)) {
        theirs = spring.next(theirs);
      }
      boolean isExtra = theirs == null || ours.isBefore(theirs);
      if (!(isExtra && isLostBySpring(spring, ours))) {
        assertEquals(theirs, ours);
      }
      previous = ours;
    }
  }

  private static boolean isRepeated(ZonedDateTime time) {
    return !time.withEarlierOffsetAtOverlap().equals(time);
  }

  /// Returns whether this run replaces one at a time that doesn't exist.
  private static boolean isLostBySpring(CronExpression spring, ZonedDateTime run) {
    ZoneOffsetTransition change =
        run.getZone().getRules().previousTransition(run.toInstant().plusSeconds(1));
    if (change != null && change.isGap() && change.getInstant().equals(run.toInstant())) {
      return spring
          .next(change.getDateTimeBefore().minusSeconds(1))
          .isBefore(change.getDateTimeAfter());
    }
    return false;
  }
}
