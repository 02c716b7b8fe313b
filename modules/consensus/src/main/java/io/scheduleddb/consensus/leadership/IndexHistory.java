package io.scheduleddb.consensus.leadership;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/// Remembers how a log index has advanced, so that a lag can be measured in time. A number of
/// entries would mean minutes in a quiet cluster and milliseconds in a busy one. Not thread-safe.
public final class IndexHistory {
  private final Duration age;
  private final Deque<Sample> recent = new ArrayDeque<>();
  private long old = -1;

  private record Sample(long index, long nanos) {}

  public IndexHistory(Duration age) {
    this.age = age;
  }

  /// Adds a sample, and returns the latest one that has at least the given age, or -1.
  public long advance(long index, long nanos) {
    recent.add(new Sample(index, nanos));
    while (nanos - recent.element().nanos >= age.toNanos()) {
      old = recent.remove().index;
    }
    return old;
  }
}
