package io.scheduleddb.testkit.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The periods during which a job was paused.
final class PauseHistory {
  private final List<Pause> pauses = new ArrayList<>();

  /// A pause, whose executions may be missing from the history. `until` is null while the job is
  /// paused.
  private record Pause(Instant from, @Nullable Instant until) {
    boolean covers(Instant due) {
      return !due.isBefore(from) && (until == null || due.isBefore(until));
    }
  }

  /// Returns whether `due` falls within a pause.
  boolean covers(Instant due) {
    return pauses.stream().anyMatch(pause -> pause.covers(due));
  }

  boolean isPaused() {
    return !pauses.isEmpty() && pauses.getLast().until == null;
  }

  private boolean isPausedAfter(Instant next) {
    return isPaused() && next.isBefore(pauses.getLast().from);
  }

  void begin(Instant from) {
    if (!isPaused()) {
      pauses.add(new Pause(from, null));
    }
  }

  /// Records that the job is not paused and continues at `next`.
  void end(Instant next) {
    if (isPaused()) {
      pauses.add(new Pause(pauses.removeLast().from, next));
    }
  }

  /// Records that the schedule of a paused job was replaced by one that is first due at `next`.
  void replace(Instant next) {
    if (isPausedAfter(next)) {
      pauses.add(new Pause(next, null));
    }
  }

  /// Moves the start of the pause back when a calendar change makes the paused job due earlier.
  void move(@Nullable Instant next) {
    if (next != null && isPausedAfter(next)) {
      pauses.set(pauses.size() - 1, new Pause(next, null));
    }
  }

  @Override
  public String toString() {
    return pauses.toString();
  }
}
