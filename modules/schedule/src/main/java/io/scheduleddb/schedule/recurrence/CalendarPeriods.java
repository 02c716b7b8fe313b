package io.scheduleddb.schedule.recurrence;

import io.scheduleddb.api.schedule.WorkMeter;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The periods of a yearly, monthly, weekly or daily rule. The rule uses every `interval`-th
/// period, counted from the period that contains the rule's start. A search jumps directly to the
/// first period that it needs, no matter how far that period is from the start.
final class CalendarPeriods implements Periods {
  private final RecurrenceRule.Frequency frequency;
  private final int interval;
  private final DayOfWeek weekStart;
  private final LocalDate origin;
  private final RuleDays days;
  private final RuleTimes times;
  private final SetPositions positions;

  CalendarPeriods(RecurrenceRule rule, LocalDateTime start) {
    frequency = rule.frequency();
    interval = rule.interval();
    weekStart = rule.weekStart();
    origin = begin(start.toLocalDate());
    days = new RuleDays(rule, start.toLocalDate());
    times = new RuleTimes(rule, start.toLocalTime());
    positions = new SetPositions(rule, maxDays() * times.size());
  }

  private LocalDate begin(LocalDate date) {
    return switch (frequency) {
      case YEARLY -> date.withDayOfYear(1);
      case MONTHLY -> date.withDayOfMonth(1);
      case WEEKLY -> date.minusDays(daysInto(date.getDayOfWeek()));
      default -> date;
    };
  }

  private int daysInto(DayOfWeek day) {
    return Math.floorMod(day.getValue() - weekStart.getValue(), 7);
  }

  private long maxDays() {
    return switch (frequency) {
      case YEARLY -> 366;
      case MONTHLY -> 31;
      case WEEKLY -> 7;
      default -> 1;
    };
  }

  private ChronoUnit unit() {
    return switch (frequency) {
      case YEARLY -> ChronoUnit.YEARS;
      case MONTHLY -> ChronoUnit.MONTHS;
      case WEEKLY -> ChronoUnit.WEEKS;
      default -> ChronoUnit.DAYS;
    };
  }

  /// Returns the first period that the rule uses and that doesn't end before `date`.
  private LocalDate periodFor(LocalDate date) {
    long unitsFromOrigin = unit().between(origin, begin(date));
    return origin.plus(Math.ceilDiv(unitsFromOrigin, interval) * interval, unit());
  }

  @Override
  public @Nullable LocalDateTime firstFrom(LocalDateTime from, LocalDate horizon, Steps steps) {
    LocalDate first = from.toLocalDate();
    LocalDate period = periodFor(first);
    while (period.getYear() <= LAST_YEAR
        && !period.isAfter(horizon)
        && positions.isReached()
        && steps.take()) {
      LocalDateTime found = firstIn(period, from, horizon, steps.meter());
      if (found != null) {
        return found;
      }
      period = after(period);
    }
    return null;
  }

  /// Returns the next period that the rule uses. Daily rules skip months that don't match.
  private LocalDate after(LocalDate period) {
    boolean skipMonth = unit() == ChronoUnit.DAYS && !days.allowsMonth(period);
    return skipMonth
        ? periodFor(period.plusMonths(1).withDayOfMonth(1))
        : period.plus(interval, unit());
  }

  private @Nullable LocalDateTime firstIn(
      LocalDate period, LocalDateTime from, LocalDate horizon, WorkMeter meter) {
    LocalDate end = period.plus(1, unit());
    if (!positions.isEmpty()) {
      meter.charge(positions.cost());
      return firstPositionIn(days.between(period, end, meter), from);
    }
    LocalDate fromDate = from.toLocalDate();
    boolean within = !fromDate.isBefore(period);
    int time = within ? times.firstFrom(from.toLocalTime().toSecondOfDay()) : 0;
    if (within && time < times.size() && fromDate.isBefore(end) && days.allows(fromDate)) {
      return at(fromDate, time);
    }
    LocalDate stop = end.isAfter(horizon) ? horizon.plusDays(1) : end;
    LocalDate day = days.first(within ? fromDate.plusDays(1) : period, stop, meter);
    return day == null ? null : at(day, 0);
  }

  /// Applies `BYSETPOS`, which counts over the whole period, including any part of the period that
  /// is before the rule's start.
  private @Nullable LocalDateTime firstPositionIn(List<LocalDate> due, LocalDateTime from) {
    long size = (long) due.size() * times.size();
    LocalDate fromDate = from.toLocalDate();
    int day = (int) due.stream().takeWhile(date -> date.isBefore(fromDate)).count();
    boolean today = day < due.size() && due.get(day).equals(fromDate);
    int time = today ? times.firstFrom(from.toLocalTime().toSecondOfDay()) : 0;
    long index = positions.firstFrom((long) day * times.size() + time, size);
    return index == size
        ? null
        : at(due.get((int) (index / times.size())), (int) (index % times.size()));
  }

  private LocalDateTime at(LocalDate day, int time) {
    return day.atStartOfDay().plusSeconds(times.at(time));
  }
}
