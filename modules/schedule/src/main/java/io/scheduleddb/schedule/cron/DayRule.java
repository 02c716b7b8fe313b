package io.scheduleddb.schedule.cron;

/// One element of a day field. It yields the matching days of a month as bits 1 to 31, possibly
/// including days that the month doesn't have. Weekdays are numbered from 0 (Sunday) in every
/// dialect.
sealed interface DayRule {
  long in(MonthShape month);

  /// Specific days of the month.
  record Dates(long days) implements DayRule {
    /// Days 1 to 31.
    static final long ALL = 0xffff_fffeL;

    @Override
    public long in(MonthShape month) {
      return days;
    }
  }

  /// Specific days of the week, as bits 0 to 6.
  record Weekdays(long wanted) implements DayRule {
    /// All seven days.
    static final long ALL = 0x7f;

    /// Every seventh bit.
    private static final long WEEKLY = 1L | 1L << 7 | 1L << 14 | 1L << 21 | 1L << 28;

    @Override
    public long in(MonthShape month) {
      long fromFirst = (wanted >>> month.first()) | ((wanted << (7 - month.first())) & ALL);
      return fromFirst * WEEKLY << 1;
    }
  }

  /// `L` or `L-3`: the last day of the month, or `back` days earlier. `LW` or `L-3W`: the workday
  /// nearest to that day.
  record Last(int back, boolean workday) implements DayRule {
    @Override
    public long in(MonthShape month) {
      int day = month.length() - back;
      return day < 1 ? 0 : 1L << (workday ? month.nearestWorkday(day) : day);
    }
  }

  /// `15W`: the workday nearest to a day, if the month has that day.
  record Nearest(int day) implements DayRule {
    @Override
    public long in(MonthShape month) {
      return day > month.length() ? 0 : 1L << month.nearestWorkday(day);
    }
  }

  /// `5L`: the last occurrence of a weekday in the month, such as the last Friday.
  record LastOf(int weekday) implements DayRule {
    @Override
    public long in(MonthShape month) {
      int first = month.firstOf(weekday);
      return 1L << (first + 7 * ((month.length() - first) / 7));
    }
  }

  /// `5#2`: the nth occurrence of a weekday in the month, such as the second Friday, if it exists.
  record Nth(int weekday, int nth) implements DayRule {
    @Override
    public long in(MonthShape month) {
      return 1L << (month.firstOf(weekday) + 7 * (nth - 1));
    }
  }
}
