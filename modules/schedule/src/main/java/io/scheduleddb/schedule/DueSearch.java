package io.scheduleddb.schedule;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.schedule.exclusion.ExclusionCursor;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the scheduled times of one job. Reuse one instance to find consecutive times, because it
/// parses the schedule only once and remembers which exclusion rules can't match until later. Not
/// thread-safe.
public final class DueSearch {
  /// A *span* is a continuous period that is excluded. If a search skips this many spans without
  /// finding a due time, the rest of the schedule counts as excluded. With one span per day, that
  /// is almost three years.
  static final int MAX_SPANS = 1_000;

  /// The search for a time that isn't excluded stops at this instant.
  static final Instant END = Instant.parse("9999-12-31T00:00:00Z");

  /// The fixed cost of finding one instant of a schedule, in steps of [WorkMeter].
  private static final int INSTANT_COST = 8;

  private final WorkMeter meter = WorkMeter.current();
  private final ScheduleTimes times;
  private final ExclusionCursor[] cursors;
  private final @Nullable MovedTimes moved;

  /// @param excluded the job's exclusions, in the order in which they are checked
  public DueSearch(JobSpec job, List<ExcludedTimes> excluded) {
    times = new ScheduleTimes(job);
    cursors = new ExclusionCursor[excluded.size()];
    for (int i = 0; i < cursors.length; i++) {
      cursors[i] = excluded.get(i).cursor();
    }
    moved =
        job.exclude().movesTimes() && cursors.length > 0
            ? new MovedTimes(job, this::scheduled, this::endOfExclusion)
            : null;
  }

  /// Returns the first scheduled time after `after` that isn't excluded, or null if there is none
  /// within 1,000 excluded spans.
  public @Nullable Instant next(Instant after) {
    if (moved != null) {
      return moved.next(after);
    }
    Instant due = scheduled(after);
    if (cursors.length == 0) {
      return due;
    }
    for (int passed = 0; due != null && due.isBefore(END) && passed < MAX_SPANS; passed++) {
      Instant free = endOfExclusion(due);
      if (free == null) {
        return due;
      }
      due = free.isBefore(END) ? scheduled(free.minusNanos(1)) : null;
    }
    return null;
  }

  private @Nullable Instant scheduled(Instant after) {
    meter.charge(INSTANT_COST);
    return times.next(after);
  }

  private @Nullable Instant endOfExclusion(Instant at) {
    Instant end = null;
    for (int i = 0; end == null && i < cursors.length; i++) {
      end = cursors[i].end(at);
    }
    return end;
  }
}
