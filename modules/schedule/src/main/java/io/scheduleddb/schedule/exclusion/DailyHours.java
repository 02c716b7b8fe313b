package io.scheduleddb.schedule.exclusion;

import io.scheduleddb.api.schedule.Exclusions.Hours;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Hours that are excluded every day, indexed by the time of day. Immutable.
///
/// Overlapping ranges aren't merged: the first range that contains a time determines where its
/// exclusion ends. Merging them would change the due times of some existing jobs, because a search
/// gives up after a fixed number of spans.
final class DailyHours {
  private static final long DAY = Duration.ofDays(1).toNanos();
  private static final long FREE = -1;

  /// The start of each segment of the day, in nanoseconds since midnight, ascending from 0. All
  /// times in a segment have the same result.
  private final long[] starts;

  /// For each segment, the end of its exclusion in nanoseconds since midnight, possibly on the next
  /// day, or `FREE` if it isn't excluded.
  private final long[] ends;

  DailyHours(List<Hours> all) {
    NavigableMap<Long, Long> segments = new TreeMap<>();
    segments.put(0L, FREE);
    for (Hours hours : all.reversed()) {
      long from = hours.from().toNanoOfDay();
      long to = hours.to().toNanoOfDay();
      if (from < to) {
        overwrite(segments, from, to, to);
      } else {
        overwrite(segments, 0, to, to);
        overwrite(segments, from, DAY, DAY + to);
      }
    }
    starts = segments.keySet().stream().mapToLong(Long::longValue).toArray();
    ends = segments.values().stream().mapToLong(Long::longValue).toArray();
  }

  private static void overwrite(NavigableMap<Long, Long> segments, long from, long to, long end) {
    if (from < to) {
      segments.put(to, segments.floorEntry(to).getValue());
      segments.subMap(from, to).clear();
      segments.put(from, end);
    }
  }

  /// Returns the end of the first excluded range that contains `at`, or null if none does.
  @Nullable LocalDateTime end(LocalDateTime at) {
    int found = Arrays.binarySearch(starts, at.toLocalTime().toNanoOfDay());
    long end = ends[found >= 0 ? found : -found - 2];
    return end == FREE ? null : at.toLocalDate().atStartOfDay().plusNanos(end);
  }

  long bytes() {
    return 2L * Long.BYTES * starts.length;
  }
}
