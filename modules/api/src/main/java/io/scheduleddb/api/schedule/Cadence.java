package io.scheduleddb.api.schedule;

import java.time.LocalDate;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.util.Locale;

/// A kind of calendar period, from the shortest to the longest. Weeks begin on Monday.
public enum Cadence {
  DAY,
  WEEK,
  MONTH,
  QUARTER,
  YEAR;

  /// Returns the first day of the period that contains `date`.
  public LocalDate start(LocalDate date) {
    return switch (this) {
      case DAY -> date;
      case WEEK -> date.with(ChronoField.DAY_OF_WEEK, 1);
      case MONTH -> date.withDayOfMonth(1);
      case QUARTER -> date.with(IsoFields.DAY_OF_QUARTER, 1);
      case YEAR -> date.withDayOfYear(1);
    };
  }

  /// Returns the first day after the period that contains `date`.
  public LocalDate end(LocalDate date) {
    LocalDate start = start(date);
    return switch (this) {
      case DAY -> start.plusDays(1);
      case WEEK -> start.plusWeeks(1);
      case MONTH -> start.plusMonths(1);
      case QUARTER -> start.plusMonths(3);
      case YEAR -> start.plusYears(1);
    };
  }

  /// Returns the name of the period in messages.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
