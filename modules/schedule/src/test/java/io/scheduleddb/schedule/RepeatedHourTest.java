package io.scheduleddb.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schedule.Schedule.Dialect;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Compares each dialect with a reading of the wall clock, around the time when it moves back.
class RepeatedHourTest {
  private static final List<String> ZONES =
      List.of("Europe/Berlin", "America/New_York", "America/Santiago", "Australia/Lord_Howe");

  @ParameterizedTest
  @EnumSource
  void aFixedHourRunsOnceAndAPeriodicOneTwice(Dialect dialect) {
    for (int seed = 0; seed < 1_000; seed++) {
      Random random = new Random(seed);
      ZoneId zone = ZoneId.of(ZONES.get(random.nextInt(ZONES.size())));
      ZoneOffsetTransition change = overlap(zone, 2020 + random.nextInt(5));
      boolean isPeriodic = random.nextBoolean();
      int step = random.nextInt(1, 4);
      int hour = (change.getDateTimeAfter().getHour() + random.nextInt(2)) % 24;
      String hours = isPeriodic ? periodic(step, random) : "" + hour;
      String expression =
          switch (dialect) {
            case UNIX -> "*/15 " + hours + " * * *";
            case QUARTZ, SPRING -> "0 */15 " + hours + " * * ?";
          };

      Instant start = change.getInstant().minus(Duration.ofHours(4));
      List<Instant> expected = new ArrayList<>();
      Set<LocalDateTime> seen = new HashSet<>();
      for (int quarter = 1; quarter <= 4 * 36; quarter++) {
        Instant time = start.plus(Duration.ofMinutes(15L * quarter));
        LocalDateTime local = LocalDateTime.ofInstant(time, zone);
        if (isPeriodic ? local.getHour() % step == 0 : local.getHour() == hour && seen.add(local)) {
          expected.add(time);
        }
      }

      Schedule cron = new Schedule.Cron(expression, zone.getId(), dialect, DstRules.UNSPECIFIED);
      assertEquals(
          expected,
          ScheduleCalculator.next(ScheduleSamples.of(cron), start, expected.size()),
          expression + " in " + zone + " at " + change);
    }
  }

  private static String periodic(int step, Random random) {
    List<String> spellings = new ArrayList<>(List.of("*/" + step, "0/" + step, "0-23/" + step));
    if (step == 1) {
      spellings.addAll(List.of("0-23", "12-23,0-11"));
    }
    return spellings.get(random.nextInt(spellings.size()));
  }

  private static ZoneOffsetTransition overlap(ZoneId zone, int year) {
    ZoneOffsetTransition first =
        zone.getRules().nextTransition(Instant.parse(year + "-01-01T00:00:00Z"));
    return first.isOverlap() ? first : zone.getRules().nextTransition(first.getInstant());
  }
}
