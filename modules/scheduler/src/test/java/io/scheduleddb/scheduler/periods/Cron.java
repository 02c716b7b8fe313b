package io.scheduleddb.scheduler.periods;

import static java.time.ZoneOffset.UTC;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/// A schedule in UTC that is due once per period. It computes its times without the product.
///
/// @param offset the time from the start of a period until the schedule is due
record Cron(Cadence cadence, Duration offset) {
  enum Cadence {
    HOURLY(ChronoUnit.HOURS, Duration.ofHours(1)),
    NIGHTLY(ChronoUnit.DAYS, Duration.ofDays(1)),
    MONTHLY(ChronoUnit.MONTHS, Duration.ofDays(28));

    private final ChronoUnit unit;

    /// The length of the shortest period.
    final Duration length;

    Cadence(ChronoUnit unit, Duration length) {
      this.unit = unit;
      this.length = length;
    }

    Instant startOfPeriod(Instant time) {
      return this == MONTHLY
          ? time.atZone(UTC).withDayOfMonth(1).toInstant().truncatedTo(ChronoUnit.DAYS)
          : time.truncatedTo(unit);
    }

    Instant endOfPeriod(Instant time) {
      return startOfPeriod(time).atZone(UTC).plus(1, unit).toInstant();
    }
  }

  /// Returns the scheduled time in the period that contains `time`.
  Instant inPeriodOf(Instant time) {
    return cadence.startOfPeriod(time).plus(offset);
  }

  Instant next(Instant after) {
    Instant time = inPeriodOf(after);
    return time.isAfter(after) ? time : cadence.endOfPeriod(after).plus(offset);
  }

  /// Returns the scheduled times from `from` up to but excluding `to`.
  List<Instant> between(Instant from, Instant to) {
    return Stream.iterate(next(from.minusMillis(1)), to::isAfter, this::next).toList();
  }

  /// Returns the cron expression.
  @Override
  public String toString() {
    return "%d %s %s * *"
        .formatted(
            offset.toMinutesPart(),
            cadence == Cadence.HOURLY ? "*" : offset.toHoursPart(),
            cadence == Cadence.MONTHLY ? offset.toDays() + 1 : "*");
  }
}
