package io.scheduleddb.schedule.exclusion;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A union of half-open spans of time. Spans that overlap or touch are merged. Immutable.
final class SpanSet {
  /// The boundaries of the spans in ascending order, with starts at even indexes and ends at odd
  /// indexes.
  private final long[] seconds;

  private final int[] nanos;

  record Span(Instant from, Instant to) {}

  SpanSet(List<Span> spans) {
    List<Instant> edges = new ArrayList<>();
    for (Span span : spans.stream().sorted(Comparator.comparing(Span::from)).toList()) {
      if (edges.isEmpty() || span.from.isAfter(edges.getLast())) {
        edges.add(span.from);
        edges.add(span.to);
      } else if (span.to.isAfter(edges.getLast())) {
        edges.set(edges.size() - 1, span.to);
      }
    }
    seconds = edges.stream().mapToLong(Instant::getEpochSecond).toArray();
    nanos = edges.stream().mapToInt(Instant::getNano).toArray();
  }

  /// Returns the end of the span that contains `at`, or null if none does.
  @Nullable Instant end(Instant at) {
    long second = at.getEpochSecond();
    int nano = at.getNano();
    int low = 0;
    int high = seconds.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (seconds[middle] < second || (seconds[middle] == second && nanos[middle] <= nano)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low % 2 == 0 ? null : Instant.ofEpochSecond(seconds[low], nanos[low]);
  }

  long bytes() {
    return (long) (Long.BYTES + Integer.BYTES) * seconds.length;
  }
}
