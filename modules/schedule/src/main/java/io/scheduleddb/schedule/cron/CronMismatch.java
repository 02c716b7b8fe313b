package io.scheduleddb.schedule.cron;

import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.schedule.localtime.LocalTimeExplainer;
import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;

/// Which fields of a cron expression a local time doesn't match.
///
/// @param fields the text of each in canonical form, from the seconds on
/// @param sunday the number of Sunday in the dialect
public record CronMismatch(CronTimes times, List<String> fields, int sunday) {
  /// Where a year may follow.
  private static final int YEAR = 6;

  public static CronMismatch of(Schedule.Cron cron, CronTimes times) {
    List<String> fields =
        new ArrayList<>(CronDialect.fields(CronDialect.of(cron.dialect()).write(times)));
    if (cron.dialect() == Schedule.Dialect.UNIX) {
      fields.addFirst("0");
    }
    return new CronMismatch(times, fields, cron.dialect() == Schedule.Dialect.QUARTZ ? 1 : 0);
  }

  /// None when it matches.
  public List<Reason> at(LocalDateTime local) {
    List<Reason> misses = new ArrayList<>();
    if (times.years() != null && !times.years().get(local.getYear())) {
      misses.add(
          LocalTimeExplainer.field("year", String.valueOf(local.getYear()), fields.get(YEAR)));
    }
    number(misses, "month", times.months(), local.getMonthValue(), 4);
    days(misses, local);
    number(misses, "hour", times.hours(), local.getHour(), 2);
    number(misses, "minute", times.minutes(), local.getMinute(), 1);
    if (local.getNano() != 0) {
      String second = local.getSecond() + "." + "%03d".formatted(local.getNano() / 1_000_000);
      misses.add(LocalTimeExplainer.field("second", second, fields.getFirst()));
    } else {
      number(misses, "second", times.seconds(), local.getSecond(), 0);
    }
    return misses;
  }

  private void number(List<Reason> misses, String name, long wanted, int value, int field) {
    if ((wanted >>> value & 1) == 0) {
      misses.add(LocalTimeExplainer.field(name, String.valueOf(value), fields.get(field)));
    }
  }

  /// Where one of the two fields is enough, both stand against a day, or none.
  private void days(List<Reason> misses, LocalDateTime local) {
    MonthShape month = MonthShape.of(YearMonth.from(local));
    int day = local.getDayOfMonth();
    if ((times.days().in(month) >>> day & 1) != 0) {
      return;
    }
    if ((times.days().byDate(month) >>> day & 1) == 0) {
      misses.add(LocalTimeExplainer.field("day_of_month", String.valueOf(day), fields.get(3)));
    }
    if ((times.days().byWeekday(month) >>> day & 1) == 0) {
      DayOfWeek weekday = local.getDayOfWeek();
      String name = weekday.name().substring(0, 3);
      String value = weekday.getValue() % 7 + sunday + " (" + name + ")";
      misses.add(LocalTimeExplainer.field("day_of_week", value, fields.get(5)));
    }
  }
}
