package io.scheduleddb.schedule;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.JobExclusions;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The scheduled times of a job whose excluded times move to the next or the previous allowed day.
/// Not thread-safe.
///
/// A time moves by at most [JobExclusions#MAX_MOVE_DAYS], so a search for forward moves starts that
/// far back, and one for backward moves ends that far ahead. Moves can reorder and merge times, so
/// they are collected until no later one can come first.
final class MovedTimes {
  /// The longest move, with a margin for changes of the UTC offset.
  private static final Duration REACH = Duration.ofDays(JobExclusions.MAX_MOVE_DAYS + 1);

  @FunctionalInterface
  interface Lookup {
    @Nullable Instant of(Instant at);
  }

  private final Lookup nextScheduled;
  private final Lookup endOfExclusion;
  private final ZoneId zone;
  private final boolean movesBack;
  private final Instant first;
  private final Instant last;

  /// The results for the schedule's instants before `unexamined`.
  private final NavigableSet<Instant> found = new TreeSet<>();

  private @Nullable Instant unexamined;
  private Instant previous = Instant.MAX;

  /// For backward moves, the excluded span of the last examined instant, from where it was entered.
  private Instant spanStart = Instant.MAX;

  private Instant spanEnd = Instant.MIN;

  /// @param nextScheduled returns the schedule's next instant, without exclusions
  /// @param endOfExclusion returns the end of a span that excludes an instant, or null
  MovedTimes(JobSpec job, Lookup nextScheduled, Lookup endOfExclusion) {
    this.nextScheduled = nextScheduled;
    this.endOfExclusion = endOfExclusion;
    zone = ZoneId.of(job.zone());
    movesBack = job.exclude().policy() == JobExclusions.Policy.PREVIOUS_DAY;
    first = Objects.requireNonNullElse(job.bounds().start(), Instant.MIN);
    last = Objects.requireNonNullElse(job.bounds().last(), DueSearch.END);
  }

  /// Returns the first time after `after`, or null if 1,000 times in a row have no allowed day. For
  /// backward moves, all times in one span count as one.
  @Nullable Instant next(Instant after) {
    if (after.isBefore(previous) || after.minus(REACH).isAfter(previous)) {
      found.clear();
      spanEnd = Instant.MIN;
      unexamined = nextScheduled.of(movesBack ? after : after.minus(REACH));
    }
    previous = after;
    found.headSet(after, true).clear();
    int examined = 0;
    while (unexamined != null
        && unexamined.isBefore(DueSearch.END)
        && (found.isEmpty()
            ? examined < DueSearch.MAX_SPANS
            : unexamined.isBefore(movesBack ? found.first().plus(REACH) : found.first()))) {
      examined += unexamined.isAfter(after) && !unexamined.isBefore(spanEnd) ? 1 : 0;
      unexamined = examine(unexamined, after);
    }
    return found.isEmpty() ? null : found.first();
  }

  /// Collects the result for one instant of the schedule, and returns the next one to examine.
  private @Nullable Instant examine(Instant scheduled, Instant after) {
    Instant end = endOfExclusion.of(scheduled);
    if (end != null && isOutOfReach(scheduled, end)) {
      Instant resume = movesBack ? end.minusNanos(1) : end.minus(REACH);
      return end.isBefore(DueSearch.END) ? nextScheduled.of(resume) : null;
    }
    Instant allowed = end == null ? scheduled : nearestAllowed(scheduled.atZone(zone));
    if (allowed != null
        && allowed.isAfter(after)
        && !allowed.isBefore(first)
        && !allowed.isAfter(last)) {
      found.add(allowed);
    }
    return nextScheduled.of(scheduled);
  }

  /// Returns whether an instant is too deep in the span that ends at `end` to move out of it.
  private boolean isOutOfReach(Instant scheduled, Instant end) {
    if (!movesBack) {
      return end.minus(REACH).isAfter(scheduled);
    }
    if (!scheduled.isBefore(spanEnd)) {
      spanStart = scheduled;
    }
    spanEnd = end;
    return scheduled.minus(REACH).isAfter(spanStart);
  }

  private @Nullable Instant nearestAllowed(ZonedDateTime excluded) {
    for (int days = 1; days <= JobExclusions.MAX_MOVE_DAYS; days++) {
      Instant moved =
          excluded.plusDays(movesBack ? -days : days).withEarlierOffsetAtOverlap().toInstant();
      if (endOfExclusion.of(moved) == null) {
        return moved;
      }
    }
    return null;
  }
}
