package io.scheduleddb.client.replay;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** What a call waits for. */
public sealed interface PendingWait permits PendingWait.Stored, PendingWait.Snooze, Choice {
  /** Returns its elements of {@code waits} in a request. */
  List<Map<String, Object>> waits();

  /** A sleep, a group or an event. */
  record Stored(Map<String, Object> fields) implements PendingWait {
    @Override
    public List<Map<String, Object>> waits() {
      return List.of(fields);
    }
  }

  /** A delay before the next pass. */
  record Snooze(Duration delay) implements PendingWait {
    @Override
    public List<Map<String, Object>> waits() {
      return List.of();
    }
  }
}
