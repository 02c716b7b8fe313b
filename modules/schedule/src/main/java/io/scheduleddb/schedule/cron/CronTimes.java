package io.scheduleddb.schedule.cron;

import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.schedule.localtime.LocalDueTimes;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/// A parsed cron expression of any dialect. A local time matches if each of its parts is in the
/// corresponding set.
///
/// @param seconds a bit set
/// @param minutes a bit set
/// @param hours a bit set
/// @param months a bit set, starting at bit 1
/// @param years null for every year
/// @param followsClock whether the expression is [periodic][CronDialect#isPeriodic]. By default,
///   such an expression is due twice when a DST transition repeats a local time
public record CronTimes(
    long seconds,
    long minutes,
    long hours,
    CronDays days,
    long months,
    @Nullable BitSet years,
    boolean followsClock)
    implements LocalDueTimes {

  @Override
  public @Nullable LocalDateTime first(LocalDateTime from, LocalDateTime to) {
    LocalDateTime start = from.truncatedTo(ChronoUnit.SECONDS);
    start = start.isBefore(from) ? start.plusSeconds(1) : start;
    LocalDate end = to.toLocalDate();
    LocalDate day = firstDay(start.toLocalDate(), end);
    int time = 0;
    if (day != null && day.equals(start.toLocalDate())) {
      time = timeFrom(start.toLocalTime().toSecondOfDay());
      day = time < 0 ? firstDay(day.plusDays(1), end) : day;
    }
    if (day == null) {
      return null;
    }
    LocalDateTime found = day.atTime(LocalTime.ofSecondOfDay(time > 0 ? time : timeFrom(0)));
    return found.isBefore(to) ? found : null;
  }

  /// Returns the first matching day from `from` to `to` (both inclusive), or null.
  private @Nullable LocalDate firstDay(LocalDate from, LocalDate to) {
    YearMonth last = YearMonth.from(to);
    WorkMeter meter = WorkMeter.current();
    int monthCost = 1 + days.ofMonth().size() + days.ofWeek().size();
    int firstDate = from.getDayOfMonth();
    for (YearMonth month = YearMonth.from(from);
        !month.isAfter(last);
        month = month.plusMonths(1)) {
      meter.charge(monthCost);
      if (isIn(months, month.getMonthValue()) && (years == null || years.get(month.getYear()))) {
        long matching = days.in(MonthShape.of(month)) >>> firstDate << firstDate;
        if (matching != 0) {
          return month.atDay(Long.numberOfTrailingZeros(matching));
        }
      }
      firstDate = 1;
    }
    return null;
  }

  /// Returns the first matching second of the day at or after `secondOfDay`, or -1.
  private int timeFrom(int secondOfDay) {
    int hour = secondOfDay / 3_600;
    int minute = secondOfDay / 60 % 60;
    if (isIn(hours, hour)) {
      int second = isIn(minutes, minute) ? nextSetBit(seconds, secondOfDay % 60) : -1;
      if (second >= 0) {
        return (hour * 60 + minute) * 60 + second;
      }
      minute = nextSetBit(minutes, minute + 1);
      if (minute >= 0) {
        return (hour * 60 + minute) * 60 + nextSetBit(seconds, 0);
      }
    }
    hour = nextSetBit(hours, hour + 1);
    return hour < 0 ? -1 : (hour * 60 + nextSetBit(minutes, 0)) * 60 + nextSetBit(seconds, 0);
  }

  private static boolean isIn(long bits, int value) {
    return (bits >>> value & 1) != 0;
  }

  /// Returns the lowest set bit at or above `from`, or -1.
  private static int nextSetBit(long bits, int from) {
    long left = bits >>> from << from;
    return left == 0 ? -1 : Long.numberOfTrailingZeros(left);
  }
}
