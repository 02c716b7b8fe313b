package io.scheduleddb.schedule;

import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.schedule.exclusion.ExclusionCursor;
import io.scheduleddb.schedule.exclusion.ExclusionIndex;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/// [Exclusions] in a time zone, prepared for lookups. Immutable.
public final class ExcludedTimes {
  private final ExclusionIndex index;
  private final ZoneId zone;
  private final boolean followsJob;
  private final @Nullable LocalDate seriesEnd;

  private ExcludedTimes(
      ExclusionIndex index, ZoneId zone, boolean followsJob, @Nullable LocalDate seriesEnd) {
    this.seriesEnd = seriesEnd;
    this.index = index;
    this.zone = zone;
    this.followsJob = followsJob;
  }

  /// Prepares exclusions for lookups. If the exclusions are defined in each job's own time zone,
  /// the result uses UTC until [#forJobIn] sets another zone.
  ///
  /// @throws java.time.zone.ZoneRulesException if this machine doesn't know a zone
  public static ExcludedTimes of(Exclusions exclusions) {
    boolean followsJob = exclusions.isInJobZone();
    ZoneId zone = followsJob ? ZoneOffset.UTC : ZoneId.of(exclusions.zone());
    return new ExcludedTimes(
        new ExclusionIndex(exclusions), zone, followsJob, exclusions.seriesEnd());
  }

  /// Returns the same exclusions for a job in `jobZone`. All zones share one copy of the data.
  ///
  /// @throws java.time.zone.ZoneRulesException when this machine doesn't know the zone
  public ExcludedTimes forJobIn(String jobZone) {
    return followsJob ? new ExcludedTimes(index, ZoneId.of(jobZone), true, seriesEnd) : this;
  }

  /// Returns the end of a span that excludes `at`, or null if `at` isn't excluded. The returned
  /// instant may itself be excluded by another span. [Instant#MAX] means that the span never ends.
  public @Nullable Instant end(Instant at) {
    return cursor().end(at);
  }

  /// Returns [Exclusions#seriesEnd].
  public @Nullable LocalDate seriesEnd() {
    return seriesEnd;
  }

  /// Returns an estimate of the memory that the shared data takes.
  public long bytes() {
    return index.bytes();
  }

  ExclusionCursor cursor() {
    return new ExclusionCursor(index, zone);
  }
}
