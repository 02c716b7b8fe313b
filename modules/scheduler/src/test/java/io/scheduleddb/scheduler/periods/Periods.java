package io.scheduleddb.scheduler.periods;

import io.scheduleddb.scheduler.periods.Journal.Run;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The periods of a [Journal], and the runs that belong to each. Triggered runs belong to none.
final class Periods {
  private final Journal journal;
  private final List<Period> all;
  private final Map<Instant, Period> byTime = new HashMap<>();
  private final Map<Period, List<Run>> runs = new HashMap<>();

  Periods(Journal journal) {
    this.journal = journal;
    all = Period.of(journal.schedules, journal.scenario.end());
    all.forEach(period -> period.times().forEach(time -> byTime.put(time, period)));
    for (Run run : journal.runs) {
      if (!journal.isTriggered(run)) {
        of(run.due()).ifPresent(it -> runs.computeIfAbsent(it, _ -> new ArrayList<>()).add(run));
      }
    }
  }

  List<Period> all() {
    return all;
  }

  Optional<Period> of(Instant time) {
    return Optional.ofNullable(byTime.get(time))
        .or(() -> all.stream().filter(period -> period.spans(time)).findFirst());
  }

  /// Returns the first time of the next period that was due.
  Instant nextTime(Instant time) {
    return all.stream()
        .filter(period -> !period.isLeftOut())
        .map(Period::first)
        .filter(time::isBefore)
        .findFirst()
        .orElse(journal.scenario.end());
  }

  List<Run> runs(Period period) {
    return runs.getOrDefault(period, List.of());
  }

  /// Returns the runs of a period that no backfill can have caused.
  List<Run> scheduledRuns(Period period) {
    return runs(period).stream().filter(run -> !journal.mayBeBackfill(run)).toList();
  }
}
