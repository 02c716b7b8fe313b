package io.scheduleddb.schedule.recurrence;

import io.scheduleddb.api.schedule.WorkMeter;
import java.time.LocalDate;
import java.time.LocalDateTime;
import org.jspecify.annotations.Nullable;

/// The periods of a recurrence rule, and what is due in each. Everything here is local time in
/// whole seconds; no zone is known.
sealed interface Periods permits CalendarPeriods, ClockPeriods {

  /// A horizon that no search reaches.
  LocalDate NO_HORIZON = LocalDate.of(20_000, 1, 1);

  /// The year in which every search ends.
  int LAST_YEAR = 9999;

  /// The first local time at or after `from` at which the rule is due, without regard to where it
  /// starts and ends; null when `steps` or the calendar come to an end before.
  ///
  /// @param horizon the search may also give up once it has passed this day
  @Nullable LocalDateTime firstFrom(LocalDateTime from, LocalDate horizon, Steps steps);

  /// How much a search may still do.
  final class Steps {
    /// What looking at a period costs, apart from its days, in steps of [WorkMeter].
    private static final int PERIOD_COST = 3;

    private final WorkMeter meter = WorkMeter.current();
    private int left;

    Steps(int most) {
      left = most;
    }

    /// Takes one; false when none is left.
    boolean take() {
      meter.charge(PERIOD_COST);
      return left-- > 0;
    }

    WorkMeter meter() {
      return meter;
    }

    /// Whether one was asked for in vain.
    boolean areUp() {
      return left < 0;
    }
  }
}
