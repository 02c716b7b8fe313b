package io.scheduleddb.testkit.model;

import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.Exclusions.Period;
import io.scheduleddb.api.schedule.JobExclusions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A reference model that keeps every version of each calendar. It supports only periods between
/// two instants, and searches them linearly.
public final class NaiveCalendars {
  private final Map<String, List<Exclusions>> contents = new TreeMap<>();

  public void put(CalendarCommand.PutCalendar put) {
    contents.computeIfAbsent(put.name(), _ -> new ArrayList<>()).add(put.exclusions());
  }

  /// Returns whether the current calendars exclude `due`.
  boolean excludes(JobExclusions exclude, Instant due) {
    return all(exclude).anyMatch(versions -> excludes(versions.getLast(), due));
  }

  /// Returns whether any version of the calendars excluded `due`.
  boolean haveExcluded(JobExclusions exclude, Instant due) {
    return all(exclude).flatMap(List::stream).anyMatch(content -> excludes(content, due));
  }

  private Stream<List<Exclusions>> all(JobExclusions exclude) {
    return exclude.calendars().stream()
        .map(name -> contents.getOrDefault(name, List.of()))
        .filter(versions -> !versions.isEmpty());
  }

  public static boolean excludes(@Nullable Exclusions content, Instant due) {
    return content != null
        && content.periods().stream()
            .map(Period.Exact.class::cast)
            .anyMatch(period -> !due.isBefore(period.from()) && due.isBefore(period.to()));
  }
}
