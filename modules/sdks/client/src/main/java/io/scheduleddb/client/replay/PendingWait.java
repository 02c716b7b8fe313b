package io.scheduleddb.client.replay;

import java.time.Duration;
import java.util.Map;

/** What a call waits for. */
public sealed interface PendingWait permits PendingWait.Stored, PendingWait.Snooze, Choice {
  /** A sleep, a group or an event, as an element of {@code waits} in a request. */
  record Stored(Map<String, Object> fields) implements PendingWait {}

  /** A delay before the next pass. */
  record Snooze(Duration delay) implements PendingWait {}
}
