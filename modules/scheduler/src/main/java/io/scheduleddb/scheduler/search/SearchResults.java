package io.scheduleddb.scheduler.search;

import io.scheduleddb.api.Sha256;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.coordination.CalendarCache;
import java.time.Instant;
import java.time.zone.ZoneRulesException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The results of background searches for one job. They are valid until the job's schedule or one
/// of its calendars changes. An instance is immutable once [#of] has returned it.
final class SearchResults {
  /// The maximum length of a series, which is the most that one decision of the dispatcher needs.
  private static final int MAX_SERIES = 1_000;

  /// If there are more earlier results than this, none are carried over to the next search.
  private static final int MAX_KEPT = 2 * MAX_SERIES;

  private final Inputs inputs;
  private final long calendarVersion;
  private final NavigableMap<Instant, SearchValue<Instant>> successors = new TreeMap<>();
  private final Map<Instant, SearchValue<String>> exclusions = new HashMap<>();
  private @Nullable ZoneRulesException unknownZone;

  /// A known result, which may be "none".
  record SearchValue<T>(@Nullable T value) {}

  /// The parts of a job that determine its due instants. The job's own exclusions can be large, so
  /// only their digest is kept.
  private record Inputs(Schedule schedule, Bounds bounds, List<String> calendars, String own) {
    static Inputs of(JobSpec spec) {
      Exclusions own = spec.exclude().own();
      return new Inputs(
          spec.schedule(), spec.bounds(), spec.exclude().calendars(), own == null ? "" : hash(own));
    }

    private static String hash(Exclusions own) {
      return Sha256.hex(own.text());
    }
  }

  private SearchResults(Inputs inputs, long calendarVersion) {
    this.inputs = inputs;
    this.calendarVersion = calendarVersion;
  }

  /// Answers `query` on the calling thread, and returns the answer together with `earlier` results.
  static SearchResults of(
      JobSpec spec, Query query, @Nullable SearchResults earlier, DirectSearches source) {
    SearchResults results = new SearchResults(Inputs.of(spec), source.calendars().version());
    if (earlier != null
        && earlier.size() <= MAX_KEPT
        && earlier.appliesTo(spec, source.calendars())) {
      results.successors.putAll(earlier.successors);
      results.exclusions.putAll(earlier.exclusions);
    }
    try {
      switch (query) {
        case Query.Exclusion(Instant at) ->
            results.exclusions.put(at, new SearchValue<>(source.exclusion(spec, at)));
        case Query.Next(Instant after) -> results.follow(source.search(spec, null), after, after);
        case Query.Series(Instant after, Instant until) ->
            results.follow(source.search(spec, until), after, until);
      }
    } catch (ZoneRulesException e) {
      results.unknownZone = e;
    }
    return results;
  }

  private void follow(DueSource.Search search, Instant after, Instant until) {
    Instant due = after;
    int known = successors.size();
    for (int found = 0;
        due != null && (found < MAX_SERIES || successors.size() == known);
        found++) {
      SearchValue<Instant> next = next(due);
      if (next == null) {
        next = new SearchValue<>(search.next(due));
        successors.put(due, next);
      }
      due = next.value == null || next.value.isAfter(until) ? null : next.value;
    }
  }

  private int size() {
    return successors.size() + exclusions.size();
  }

  boolean appliesTo(JobSpec spec, CalendarCache calendars) {
    return !calendars.changedSince(inputs.calendars, calendarVersion)
        && inputs.equals(Inputs.of(spec));
  }

  /// Returns the first due instant after `after`, or null if it isn't known.
  ///
  /// @throws ZoneRulesException if the search failed with it
  @Nullable SearchValue<Instant> next(Instant after) {
    Map.Entry<Instant, SearchValue<Instant>> earlier = successors.floorEntry(after);
    SearchValue<Instant> response = earlier == null ? null : earlier.getValue();
    boolean passed = response != null && response.value != null && !response.value.isAfter(after);
    return checked(passed ? null : response);
  }

  /// Returns what excludes `at`, or null if it isn't known.
  ///
  /// @throws ZoneRulesException if the search failed with it
  @Nullable SearchValue<String> exclusion(Instant at) {
    return checked(exclusions.get(at));
  }

  private <T> @Nullable SearchValue<T> checked(@Nullable SearchValue<T> response) {
    if (response == null && unknownZone != null) {
      throw unknownZone;
    }
    return response;
  }
}
