package io.scheduleddb.schedule.localtime;

import io.scheduleddb.api.schedule.Schedule;
import java.time.LocalDateTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/// The local times of a calendar interval of days or months. Each time is computed from the anchor,
/// not from the previous time, so that a job anchored on the 31st returns to the 31st after a
/// shorter month.
public record IntervalTimes(LocalDateTime anchor, Period period) implements LocalDueTimes {

  public static IntervalTimes of(Schedule.EveryPeriod every) {
    var anchor = LocalDateTime.ofInstant(every.anchor(), ZoneId.of(every.zone()));
    return new IntervalTimes(anchor, every.interval());
  }

  @Override
  public @Nullable LocalDateTime first(LocalDateTime from, LocalDateTime to) {
    long months = period.toTotalMonths();
    long passed =
        months > 0
            ? ChronoUnit.MONTHS.between(anchor, from) / months
            : ChronoUnit.DAYS.between(anchor, from) / period.getDays();
    for (long n = Math.max(0, passed - 1); ; n++) {
      LocalDateTime due = anchor.plusMonths(months * n).plusDays(period.getDays() * n);
      if (!due.isBefore(from)) {
        return due.isBefore(to) ? due : null;
      }
    }
  }
}
