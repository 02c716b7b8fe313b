package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.service.NodeServices;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalField;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Detects a change that costs a job the run of the current day, week, month, quarter or year. On
/// the 12th, moving a monthly job from the 15th to the 10th drops one time and misses the other.
final class SkippedPeriod {
  /// Enough to tell a job that runs on weekdays from a weekly one.
  static final int COMPARED_TIMES = JobWriteEndpoints.PREVIEWED;

  private static final long HOURS_PER_DAY = 24;

  private enum Cadence {
    DAY(1, 1, null),
    WEEK(7, 7, ChronoField.DAY_OF_WEEK),
    // The first or last working day varies by a few days.
    MONTH(26, 35, ChronoField.DAY_OF_MONTH),
    QUARTER(84, 98, IsoFields.DAY_OF_QUARTER),
    YEAR(357, 371, ChronoField.DAY_OF_YEAR);

    private final int minDays;
    private final int maxDays;
    private final @Nullable TemporalField day;

    Cadence(int minDays, int maxDays, @Nullable TemporalField day) {
      this.minDays = minDays;
      this.maxDays = maxDays;
      this.day = day;
    }

    /// Returns the cadence of the shortest gap between `times`, or null if it is none of these.
    static @Nullable Cadence of(List<Instant> times) {
      long hours =
          IntStream.range(1, times.size())
              .mapToLong(i -> Duration.between(times.get(i - 1), times.get(i)).toHours())
              .min()
              .orElse(0);
      // Daylight saving time changes a gap by an hour.
      return Stream.of(values())
          .filter(each ->
              hours >= each.minDays * HOURS_PER_DAY - 1
                  && hours <= each.maxDays * HOURS_PER_DAY + 1)
          .findFirst()
          .orElse(null);
    }

    LocalDate firstDay(Instant time, ZoneId zone) {
      LocalDate date = LocalDate.ofInstant(time, zone);
      return day == null ? date : date.with(day, 1);
    }
  }

  private SkippedPeriod() {}

  /// Returns a warning if the job keeps its cadence, but its next time leaves the current period.
  ///
  /// @param upcoming computes the scheduled times after the change
  static List<String> of(JobChange change, Supplier<List<Instant>> upcoming, NodeServices node) {
    JobSpec before = change.before().spec();
    JobSpec after = change.after();
    String zoneName = after.schedule().zone();
    Instant dropped = change.before().nextDue();
    Instant now = node.clock().instant();
    // A new start asks for a gap, and an execution that is already due stays.
    if (zoneName == null
        || after.schedule().equals(before.schedule())
        || !Objects.equals(after.bounds().start(), before.bounds().start())
        || dropped == null
        || !dropped.isAfter(now)) {
      return List.of();
    }
    try {
      List<Instant> next = upcoming.get();
      Cadence cadence = Cadence.of(next);
      if (cadence == null
          || cadence
              != Cadence.of(node.scheduling().outlook(change.before(), COMPARED_TIMES).next())) {
        return List.of();
      }
      ZoneId zone = ZoneId.of(zoneName);
      LocalDate current = cadence.firstDay(now, zone);
      return cadence.firstDay(dropped, zone).equals(current)
              && cadence.firstDay(next.getFirst(), zone).isAfter(current)
          ? List.of(
              "job %s loses the run of the current %s, because the new schedule replaces %s with %s; trigger the job if you need that run"
                  .formatted(
                      after.id().name(),
                      cadence.name().toLowerCase(Locale.ROOT),
                      dropped,
                      next.getFirst()))
          : List.of();
    } catch (ProblemException | DateTimeException e) {
      return List.of(); // A warning must not fail the request.
    }
  }
}
