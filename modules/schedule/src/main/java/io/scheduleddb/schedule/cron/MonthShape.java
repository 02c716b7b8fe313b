package io.scheduleddb.schedule.cron;

import java.time.LocalDate;
import java.time.YearMonth;

/// The properties of a month that day rules depend on.
///
/// @param length the number of days
/// @param first the weekday of the first day; 0 is Sunday
record MonthShape(int length, int first) {

  static MonthShape of(YearMonth month) {
    int weekday = LocalDate.of(month.getYear(), month.getMonthValue(), 1).getDayOfWeek().getValue();
    return new MonthShape(month.lengthOfMonth(), weekday % 7);
  }

  /// Returns all days of the month as bits 1 to 31.
  long days() {
    return (1L << (length + 1)) - 2;
  }

  /// Returns the date (1 to 7) of the first `weekday` in the month.
  int firstOf(int weekday) {
    return 1 + Math.floorMod(weekday - first, 7);
  }

  /// Returns the workday (Monday to Friday) that is nearest to `day` and in the same month.
  int nearestWorkday(int day) {
    int weekday = (first + day - 1) % 7;
    if (weekday == 6) {
      return day > 1 ? day - 1 : day + 2;
    }
    if (weekday == 0) {
      return day < length ? day + 1 : day - 2;
    }
    return day;
  }
}
