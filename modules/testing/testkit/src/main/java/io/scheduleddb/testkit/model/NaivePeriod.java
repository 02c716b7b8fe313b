package io.scheduleddb.testkit.model;

import io.scheduleddb.api.schedule.Schedule;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.NavigableSet;
import java.util.TreeSet;

/// A reference model of calendar intervals, which steps forward from the anchor.
final class NaivePeriod {
  private NaivePeriod() {}

  static NavigableSet<Instant> between(Schedule.EveryPeriod every, Instant from, Instant to) {
    NavigableSet<Instant> dues = new TreeSet<>();
    ZoneId zone = ZoneId.of(every.zone());
    LocalDateTime anchor = LocalDateTime.ofInstant(every.anchor(), zone);
    Instant due = every.anchor();
    for (int n = 1; due.isBefore(to); n++) {
      if (!due.isBefore(from)) {
        dues.add(due);
      }
      Period period = every.interval();
      due =
          instant(
              anchor.plusMonths(n * period.toTotalMonths()).plusDays((long) n * period.getDays()),
              zone);
    }
    return dues;
  }

  /// Returns the first instant at which the time in `zone` is at or after `local`.
  static Instant instant(LocalDateTime local, ZoneId zone) {
    Instant instant = local.toInstant(ZoneOffset.MAX).truncatedTo(ChronoUnit.MINUTES);
    LocalDateTime shown = local.truncatedTo(ChronoUnit.MINUTES);
    while (LocalDateTime.ofInstant(instant, zone).isBefore(shown)) {
      instant = instant.plus(1, ChronoUnit.MINUTES);
    }
    boolean skipped = LocalDateTime.ofInstant(instant, zone).isAfter(shown);
    return skipped
        ? instant
        : instant.plus(ChronoUnit.NANOS.between(shown, local), ChronoUnit.NANOS);
  }
}
