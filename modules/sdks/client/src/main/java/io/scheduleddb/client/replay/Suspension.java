package io.scheduleddb.client.replay;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How a pass has ended without an outcome.
 *
 * @param delay the longest time until the next pass, or null for the end of a wait
 * @param storesFailures false for a snooze, because it is used to retry
 */
record Suspension(
    List<Map<String, Object>> waits, @Nullable Duration delay, boolean storesFailures) {
  static Suspension of(List<StepCall> calls) {
    List<Map<String, Object>> waits = new ArrayList<>();
    Duration delay = calls.isEmpty() ? Duration.ZERO : null;
    for (StepCall call : calls) {
      if (call.wait instanceof PendingWait.Stored stored) {
        waits.add(stored.fields());
      } else if (call.wait instanceof Choice choice) {
        // Concurrent calls can share an event, which a request must list only once.
        choice.waits().stream().filter(each -> isNew(each, waits)).forEach(waits::add);
      } else if (call.wait instanceof PendingWait.Snooze snooze) {
        delay = delay == null || snooze.delay().compareTo(delay) < 0 ? snooze.delay() : delay;
      }
    }
    return new Suspension(waits, delay, !calls.stream().allMatch(StepCall::isSnooze));
  }

  private static boolean isNew(Map<String, Object> wait, List<Map<String, Object>> listed) {
    Object event = wait.get("event");
    return event == null
        || listed.stream()
            .noneMatch(each ->
                event.equals(each.get("event"))
                    && Objects.equals(each.get("use"), wait.get("use")));
  }

  Suspension withoutDelay() {
    return new Suspension(waits, Duration.ZERO, storesFailures);
  }

  boolean isImmediate() {
    return Duration.ZERO.equals(delay);
  }

  /** Returns the report. */
  Map<String, Object> report(List<String> marks) {
    Map<String, Object> report = new HashMap<>(Map.of("action", "suspend"));
    if (!waits.isEmpty() || isImmediate() || !marks.isEmpty()) {
      report.put("waits", waits);
    }
    if (delay != null) {
      report.put("delay", delay.toString());
    }
    if (!marks.isEmpty()) {
      report.put("marks", marks);
    }
    return report;
  }
}
