package io.scheduleddb.schedule.cron;

import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.schedule.localtime.LocalTimeExplainer;
import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;

/// Finds the fields of a cron expression that a local time doesn't match.
///
/// @param fields the canonical text of each field, starting with seconds
/// @param sunday the dialect's number for Sunday
public record CronMismatch(CronTimes times, List<String> fields, int sunday) {
  /// The index of the optional year field.
  private static final int YEAR = 6;

  public static CronMismatch of(Schedule.Cron cron, CronTimes times) {
    List<String> fields =
        new ArrayList<>(CronDialect.fields(CronDialect.of(cron.dialect()).write(times)));
    if (cron.dialect() == Schedule.Dialect.UNIX) {
      fields.addFirst("0");
    }
    return new CronMismatch(times, fields, cron.dialect() == Schedule.Dialect.QUARTZ ? 1 : 0);
  }

  /// Returns a reason for each field that doesn't match.
  public List<Reason> at(LocalDateTime local) {
    List<Reason> mismatches = new ArrayList<>();
    if (times.years() != null && !times.years().get(local.getYear())) {
      mismatches.add(
          LocalTimeExplainer.field("year", String.valueOf(local.getYear()), fields.get(YEAR)));
    }
    number(mismatches, "month", times.months(), local.getMonthValue(), 4);
    days(mismatches, local);
    number(mismatches, "hour", times.hours(), local.getHour(), 2);
    number(mismatches, "minute", times.minutes(), local.getMinute(), 1);
    if (local.getNano() != 0) {
      String second = local.getSecond() + "." + "%03d".formatted(local.getNano() / 1_000_000);
      mismatches.add(LocalTimeExplainer.field("second", second, fields.getFirst()));
    } else {
      number(mismatches, "second", times.seconds(), local.getSecond(), 0);
    }
    return mismatches;
  }

  private void number(List<Reason> mismatches, String name, long wanted, int value, int field) {
    if ((wanted >>> value & 1) == 0) {
      mismatches.add(LocalTimeExplainer.field(name, String.valueOf(value), fields.get(field)));
    }
  }

  /// Adds a reason for each day field that doesn't match. Adds no reason if the day matches
  /// overall, because for some expressions it is enough that one of the two day fields matches.
  private void days(List<Reason> mismatches, LocalDateTime local) {
    MonthShape month = MonthShape.of(YearMonth.from(local));
    int day = local.getDayOfMonth();
    if ((times.days().in(month) >>> day & 1) != 0) {
      return;
    }
    if ((times.days().byDate(month) >>> day & 1) == 0) {
      mismatches.add(LocalTimeExplainer.field("day_of_month", String.valueOf(day), fields.get(3)));
    }
    if ((times.days().byWeekday(month) >>> day & 1) == 0) {
      DayOfWeek weekday = local.getDayOfWeek();
      String name = weekday.name().substring(0, 3);
      String value = weekday.getValue() % 7 + sunday + " (" + name + ")";
      mismatches.add(LocalTimeExplainer.field("day_of_week", value, fields.get(5)));
    }
  }
}
