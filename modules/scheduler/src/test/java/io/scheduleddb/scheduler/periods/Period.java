package io.scheduleddb.scheduler.periods;

import io.scheduleddb.scheduler.periods.Cron.Cadence;
import io.scheduleddb.scheduler.periods.Scenario.Edit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A day or month in which the job owes one run, or a single time of an hourly job.
///
/// @param times when the schedule of the moment was due in it; edits can make that several times
/// @param isLeftOut whether edits moved the schedule past the period, so that it was never due.
///   `times` are then the ones that they removed
record Period(Cadence cadence, List<Instant> times, boolean isLeftOut) {
  /// Returns the periods of a job with these schedules, in order.
  static List<Period> of(List<Edit> schedules, Instant end) {
    List<Period> periods = new ArrayList<>();
    for (int i = 0; i < schedules.size(); i++) {
      Cron cron = schedules.get(i).cron();
      Edit next = i + 1 < schedules.size() ? schedules.get(i + 1) : new Edit(end, cron);
      for (Instant time : cron.between(schedules.get(i).at(), next.at())) {
        add(periods, new Period(cron.cadence(), List.of(time), false));
      }
      Instant removed = cron.inPeriodOf(next.at());
      Period left = new Period(next.cron().cadence(), List.of(removed), true);
      boolean wasDue =
          left.cadence != cron.cadence()
              && periods.stream().anyMatch(earlier -> left.spans(earlier.first()));
      if (cron.cadence() != Cadence.HOURLY
          && left.spans(next.at())
          && !wasDue
          && removed.isAfter(next.at())
          && next.cron().inPeriodOf(next.at()).isBefore(next.at())) {
        add(periods, left);
      }
    }
    return periods;
  }

  private static void add(List<Period> periods, Period next) {
    if (periods.isEmpty() || !periods.getLast().isSameAs(next)) {
      periods.add(next);
      return;
    }
    Period last = periods.removeLast();
    if (last.isLeftOut != next.isLeftOut) {
      periods.add(last.isLeftOut ? next : last);
    } else {
      List<Instant> times = Stream.concat(last.times.stream(), next.times.stream()).toList();
      periods.add(new Period(next.cadence, times, next.isLeftOut));
    }
  }

  /// If an edit changes the cadence, the shorter period counts.
  private boolean isSameAs(Period next) {
    Cadence shorter = cadence.compareTo(next.cadence) < 0 ? cadence : next.cadence;
    return shorter != Cadence.HOURLY
        && shorter.startOfPeriod(times.getLast()).equals(shorter.startOfPeriod(next.first()));
  }

  Instant first() {
    return times.getFirst();
  }

  /// Returns whether a time of any schedule with this cadence belongs to the period.
  boolean spans(Instant time) {
    return cadence != Cadence.HOURLY
        && cadence.startOfPeriod(time).equals(cadence.startOfPeriod(times.getLast()));
  }
}
