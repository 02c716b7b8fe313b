package io.scheduleddb.schedule.recurrence;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/// The periods of an hourly, minutely or secondly rule, in local time. The rule uses every
/// `interval`-th period, counted from the period that contains the rule's start. A search skips a
/// whole month, day, hour or minute in one step if it doesn't match.
final class ClockPeriods implements Periods {
  private static final long DAY = 86_400;
  private static final long HOUR = 3_600;
  private static final long MINUTE = 60;
  private static final long END = LocalDate.of(LAST_YEAR + 1, 1, 1).toEpochDay() * DAY;

  private final long interval;
  private final long unit;
  private final long origin;
  private final RuleDays days;
  private final RuleTimes times;
  private final SetPositions positions;
  private final boolean[] hours;
  private final boolean[] minutes;
  private final boolean[] seconds;

  ClockPeriods(RecurrenceRule rule, LocalDateTime start) {
    interval = rule.interval();
    unit =
        switch (rule.frequency()) {
          case HOURLY -> HOUR;
          case MINUTELY -> MINUTE;
          default -> 1;
        };
    origin = Math.floorDiv(second(start), unit);
    days = new RuleDays(rule, start.toLocalDate());
    times = new RuleTimes(rule, start.toLocalTime());
    positions = new SetPositions(rule, times.size());
    hours = limit(rule, RulePart.BYHOUR, 24, true);
    minutes = limit(rule, RulePart.BYMINUTE, 60, unit <= MINUTE);
    seconds = limit(rule, RulePart.BYSECOND, 61, unit == 1);
  }

  /// Returns the numbers that a rule part allows. All numbers are allowed if the part is absent, or
  /// if it selects times within a period instead of filtering periods, as `BYMINUTE` does in an
  /// hourly rule.
  private static boolean[] limit(RecurrenceRule rule, RulePart part, int size, boolean limits) {
    boolean[] allowed = new boolean[size];
    for (int number = 0; number < size; number++) {
      allowed[number] = !limits || !rule.has(part) || rule.of(part).contains(number);
    }
    return allowed;
  }

  private static long second(LocalDateTime time) {
    return time.toEpochSecond(ZoneOffset.UTC);
  }

  /// Returns the first period that the rule uses and that begins at or after `second`.
  private long periodFrom(long second) {
    long unitsFromOrigin = Math.ceilDiv(second, unit) - origin;
    return origin + Math.ceilDiv(unitsFromOrigin, interval) * interval;
  }

  @Override
  public @Nullable LocalDateTime firstFrom(LocalDateTime from, LocalDate horizon, Steps steps) {
    long fromSecond = second(from);
    long end = Math.min(END, (horizon.toEpochDay() + 1) * DAY);
    long period = periodFrom(Math.floorDiv(fromSecond, unit) * unit);
    while (period * unit < end && positions.isReached() && steps.take()) {
      long begin = period * unit;
      long next = skipMismatch(begin);
      if (next == begin) {
        steps.meter().charge(positions.cost());
        int first = fromSecond > begin ? times.firstFrom((int) (fromSecond - begin)) : 0;
        int index = (int) positions.firstFrom(first, times.size());
        if (index < times.size()) {
          return LocalDateTime.ofEpochSecond(begin + times.at(index), 0, ZoneOffset.UTC);
        }
        next = begin + 1;
      }
      period = periodFrom(next);
    }
    return null;
  }

  /// Returns `begin` if its period matches, otherwise the second at which to continue the search.
  private long skipMismatch(long begin) {
    LocalDate date = LocalDate.ofEpochDay(Math.floorDiv(begin, DAY));
    if (!days.allowsMonth(date)) {
      return date.plusMonths(1).withDayOfMonth(1).toEpochDay() * DAY;
    }
    if (!days.allows(date)) {
      return (Math.floorDiv(begin, DAY) + 1) * DAY;
    }
    int ofDay = (int) Math.floorMod(begin, DAY);
    if (!hours[ofDay / 3600]) {
      return (Math.floorDiv(begin, HOUR) + 1) * HOUR;
    }
    if (!minutes[ofDay / 60 % 60]) {
      return (Math.floorDiv(begin, MINUTE) + 1) * MINUTE;
    }
    return seconds[ofDay % 60] ? begin : begin + 1;
  }
}
