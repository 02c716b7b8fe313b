package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Random;

/// The date and time zone in which a history runs, usually around a daylight saving time
/// transition.
///
/// @param change the instant around which the history runs
record HistoryPeriod(ZoneId zone, Instant change) {
  private static final List<HistoryPeriod> ALL =
      List.of(
          of("UTC", SimulatedCluster.START.plusSeconds(60).toString()),
          of("Asia/Kolkata", "2026-02-28T18:30:00Z"),
          // One-hour transitions, forward and back.
          of("Europe/Berlin", "2026-03-29T01:00:00Z"),
          of("Europe/Berlin", "2026-10-25T01:00:00Z"),
          of("America/New_York", "2026-03-08T07:00:00Z"),
          of("America/New_York", "2026-11-01T06:00:00Z"),
          // Half-hour transitions.
          of("Australia/Lord_Howe", "2026-10-03T15:30:00Z"),
          of("Australia/Lord_Howe", "2026-04-04T15:00:00Z"),
          // A transition at midnight.
          of("America/Santiago", "2026-09-06T04:00:00Z"));

  private static HistoryPeriod of(String zone, String change) {
    return new HistoryPeriod(ZoneId.of(zone), Instant.parse(change));
  }

  static HistoryPeriod draw(Random random) {
    return ALL.get(random.nextInt(ALL.size()));
  }

  /// Returns a start time such that the transition occurs during the history.
  Instant start(Random random) {
    return change.minusMillis(5_000 + random.nextInt(70_000));
  }
}
