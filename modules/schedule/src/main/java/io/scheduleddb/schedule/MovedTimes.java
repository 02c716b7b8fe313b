package io.scheduleddb.schedule;

import io.scheduleddb.api.job.JobSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The scheduled times of a job whose excluded times move to the next allowed day. Not thread-safe.
///
/// A time only moves forward, and by at most [#MAX_DAYS], so a search starts that far back. Moves
/// can reorder and merge times, so they are collected until no later one can come first.
final class MovedTimes {
  private static final int MAX_DAYS = 60;

  /// The longest move, with a margin for changes of the UTC offset.
  private static final Duration REACH = Duration.ofDays(MAX_DAYS + 1);

  @FunctionalInterface
  interface Lookup {
    @Nullable Instant of(Instant at);
  }

  private final Lookup nextScheduled;
  private final Lookup endOfExclusion;
  private final ZoneId zone;
  private final Instant last;

  /// The results for the schedule's instants before `unexamined`.
  private final NavigableSet<Instant> found = new TreeSet<>();

  private @Nullable Instant unexamined;
  private Instant previous = Instant.MAX;

  /// @param nextScheduled returns the schedule's next instant, without exclusions
  /// @param endOfExclusion returns the end of a span that excludes an instant, or null
  MovedTimes(JobSpec job, Lookup nextScheduled, Lookup endOfExclusion) {
    this.nextScheduled = nextScheduled;
    this.endOfExclusion = endOfExclusion;
    zone = ZoneId.of(job.zone());
    last = Objects.requireNonNullElse(job.bounds().last(), DueSearch.END);
  }

  /// Returns the first time after `after`, or null if 1,000 times in a row have no allowed day.
  @Nullable Instant next(Instant after) {
    if (after.isBefore(previous) || after.minus(REACH).isAfter(previous)) {
      found.clear();
      unexamined = nextScheduled.of(after.minus(REACH));
    }
    previous = after;
    found.headSet(after, true).clear();
    int examined = 0;
    while (unexamined != null
        && unexamined.isBefore(DueSearch.END)
        && (found.isEmpty()
            ? examined < DueSearch.MAX_SPANS
            : unexamined.isBefore(found.first()))) {
      examined += unexamined.isAfter(after) ? 1 : 0;
      unexamined = examine(unexamined, after);
    }
    return found.isEmpty() ? null : found.first();
  }

  /// Collects the result for one instant of the schedule, and returns the next one to examine.
  private @Nullable Instant examine(Instant scheduled, Instant after) {
    Instant end = endOfExclusion.of(scheduled);
    if (end != null && end.minus(REACH).isAfter(scheduled)) {
      return end.isBefore(DueSearch.END) ? nextScheduled.of(end.minus(REACH)) : null;
    }
    Instant allowed = end == null ? scheduled : firstAllowed(scheduled.atZone(zone));
    if (allowed != null && allowed.isAfter(after) && !allowed.isAfter(last)) {
      found.add(allowed);
    }
    return nextScheduled.of(scheduled);
  }

  private @Nullable Instant firstAllowed(ZonedDateTime excluded) {
    for (int days = 1; days <= MAX_DAYS; days++) {
      Instant moved = excluded.plusDays(days).withEarlierOffsetAtOverlap().toInstant();
      if (endOfExclusion.of(moved) == null) {
        return moved;
      }
    }
    return null;
  }
}
