package io.scheduleddb.scheduler;

import io.scheduleddb.api.schedule.Exclusions;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Calendars at the documented limits that make searches as expensive as possible. Except for
/// [#days], none of them excludes a time between 12:00 and 13:00 UTC before the year 2040.
final class CostlyCalendars {
  static final LocalDate TODAY = LocalDate.ofInstant(Simulation.START, ZoneOffset.UTC);

  private static final List<String> RULES =
      List.of(
          "FREQ=DAILY",
          "FREQ=DAILY;BYMONTH=2;BYMONTHDAY=29;BYDAY=WE",
          "FREQ=HOURLY;INTERVAL=25;BYHOUR=3",
          "FREQ=YEARLY;BYDAY=MO,TU,WE,TH,FR,SA,SU;BYSETPOS=366",
          "FREQ=MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=1,2,3,-3,-2,-1");

  private CostlyCalendars() {}

  /// Returns a random one.
  static Exclusions any(Random random) {
    return switch (random.nextInt(5)) {
      case 0 -> parse("\nhours", 10_000, i -> " " + second(i) + "/" + second(i + 1));
      case 1 -> parse("", 10_000, i -> "\nlocal %sT03:00/%<sT04:00".formatted(TODAY.plusDays(i)));
      case 2 -> parse("\ndates", 10_000, i -> " " + TODAY.plusYears(20).plusDays(i));
      default -> rules(_ -> RULES.get(random.nextInt(RULES.size())));
    };
  }

  /// Returns 200 rules that match once in 28 years.
  static Exclusions rareRules() {
    return rules(_ -> RULES.get(1));
  }

  /// Returns `count` days from tomorrow on, each of which a search must skip separately.
  static Exclusions days(int count) {
    return parse("\ndates", count, i -> " " + TODAY.plusDays(i + 1L));
  }

  private static Exclusions rules(IntFunction<String> rule) {
    return parse("", 200, i -> "\nrule " + rule.apply(i) + " 0001-01-01T03:00 PT1S - - -");
  }

  private static LocalTime second(int ofDay) {
    return LocalTime.ofSecondOfDay(ofDay);
  }

  private static Exclusions parse(String head, int count, IntFunction<String> entry) {
    return Exclusions.parse(
        "zone job"
            + head
            + IntStream.range(0, count).mapToObj(entry).collect(Collectors.joining()));
  }
}
