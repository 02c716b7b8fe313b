package io.scheduleddb.schedule.cron;

import java.util.List;

/// The days that a cron expression matches. Each list starts with the rule for plain numbers,
/// followed by the other rules, sorted by their text and without duplicates.
///
/// @param either true if a day needs to match only one of the two lists; false if it must match
///   both
record CronDays(List<DayRule> ofMonth, List<DayRule> ofWeek, boolean either) {

  /// Returns the matching days of `month` as bits 1 to 31.
  long in(MonthShape month) {
    long byDate = byDate(month);
    long byWeekday = byWeekday(month);
    return (either ? byDate | byWeekday : byDate & byWeekday) & month.days();
  }

  /// Returns the days that match the day-of-month field.
  long byDate(MonthShape month) {
    return union(ofMonth, month);
  }

  /// Returns the days that match the day-of-week field.
  long byWeekday(MonthShape month) {
    return union(ofWeek, month);
  }

  private static long union(List<DayRule> rules, MonthShape month) {
    long days = 0;
    for (DayRule rule : rules) {
      days |= rule.in(month);
    }
    return days;
  }
}
