package io.scheduleddb.schedule.recurrence;

import io.scheduleddb.api.schedule.WorkMeter;
import java.time.LocalDate;
import java.time.LocalDateTime;
import org.jspecify.annotations.Nullable;

/// The periods of a recurrence rule and the due times in each. All times are local, in whole
/// seconds and without a time zone.
sealed interface Periods permits CalendarPeriods, ClockPeriods {

  /// A horizon that no search reaches.
  LocalDate NO_HORIZON = LocalDate.of(20_000, 1, 1);

  /// The last year that is searched.
  int LAST_YEAR = 9999;

  /// Returns the first local time at or after `from` that matches the rule, ignoring the rule's
  /// start and end. Returns null if `steps` run out or the search passes [#LAST_YEAR].
  ///
  /// @param horizon the search may also give up once it has passed this day
  @Nullable LocalDateTime firstFrom(LocalDateTime from, LocalDate horizon, Steps steps);

  /// The remaining budget of a search, in periods.
  final class Steps {
    /// The cost of examining a period, not counting its days, in steps of [WorkMeter].
    private static final int PERIOD_COST = 3;

    private final WorkMeter meter = WorkMeter.current();
    private int left;

    Steps(int budget) {
      left = budget;
    }

    /// Consumes one step, or returns false if none is left.
    boolean take() {
      meter.charge(PERIOD_COST);
      return left-- > 0;
    }

    WorkMeter meter() {
      return meter;
    }

    /// Returns whether a call to [#take] has failed.
    boolean isExhausted() {
      return left < 0;
    }
  }
}
