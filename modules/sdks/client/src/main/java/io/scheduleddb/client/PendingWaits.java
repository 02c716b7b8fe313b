package io.scheduleddb.client;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The waits in which a handler's threads are blocked. It isn't thread-safe. */
final class PendingWaits {
  private final Map<StepCall, Wait> waits = new LinkedHashMap<>();
  private final Map<StepCall, Stored> unannounced = new LinkedHashMap<>();
  private @Nullable Long checkAtNanos;
  private boolean isChecking;

  /** What a call waits for. */
  sealed interface Wait {}

  /** A sleep, a group or an event, as an element of {@code waits} in a request. */
  record Stored(Map<String, Object> fields) implements Wait {}

  /** A delay before the next pass. */
  record Snooze(Duration delay) implements Wait {}

  void add(StepCall call, Wait wait) {
    waits.put(call, wait);
    if (wait instanceof Stored stored) {
      unannounced.put(call, stored);
    }
  }

  void remove(StepCall call) {
    waits.remove(call);
    unannounced.remove(call);
  }

  Set<StepCall> calls() {
    return waits.keySet();
  }

  @Nullable StepCall first() {
    return waits.isEmpty() ? null : waits.keySet().iterator().next();
  }

  /** Returns whether the call would be concurrent with another wait, and one of them is a sleep. */
  boolean hasSleepBeside(StepCall call) {
    return calls().stream()
        .anyMatch(other -> other.kind == Step.Kind.SLEEP || call.kind == Step.Kind.SLEEP);
  }

  boolean isChecking() {
    return isChecking;
  }

  /** Returns the waits to begin if a request is due, or else null. */
  @Nullable List<Map<String, Object>> startCheck() {
    boolean isDue = checkAtNanos != null && System.nanoTime() - checkAtNanos >= 0;
    if (isChecking || (unannounced.isEmpty() && !isDue)) {
      return null;
    }
    isChecking = true;
    List<Map<String, Object>> added = fields(unannounced.values());
    unannounced.clear();
    return added;
  }

  void endCheck(JsonObject response) {
    isChecking = false;
    checkAtNanos =
        response
            .integer("check_after_ms")
            .map(millis -> System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis))
            .orElse(null);
  }

  /** Returns the suspension for all waits. */
  Suspension suspension() {
    Duration delay =
        waits.values().stream()
            .flatMap(wait -> wait instanceof Snooze each ? Stream.of(each.delay()) : Stream.empty())
            .min(Comparator.naturalOrder())
            .orElse(null);
    boolean isOnlySnoozing = calls().stream().allMatch(StepCall::isSnooze);
    return new Suspension(fields(waits.values()), delay, !isOnlySnoozing);
  }

  private static List<Map<String, Object>> fields(Collection<? extends Wait> waits) {
    return waits.stream()
        .flatMap(wait -> wait instanceof Stored each ? Stream.of(each.fields()) : Stream.empty())
        .toList();
  }

  /**
   * How a pass has ended without an outcome.
   *
   * @param delay the longest time until the next pass, or null for the end of a wait
   * @param storesFailures false for a snooze, because it is used to retry
   */
  record Suspension(
      List<Map<String, Object>> waits, @Nullable Duration delay, boolean storesFailures) {
    static final Duration SHORTEST_SNOOZE = Duration.ofSeconds(1);

    Suspension withoutDelay() {
      return new Suspension(waits, Duration.ZERO, storesFailures);
    }

    /** Returns the report. A server without orders takes one wait, so the others come later. */
    LeaseReport report(String token, boolean isOrdered) {
      LeaseReport report = LeaseReport.suspend(token);
      if (isOrdered && (!waits.isEmpty() || Duration.ZERO.equals(delay))) {
        return report.with("waits", waits).with("delay", Objects.toString(delay, null));
      }
      if (delay != null) {
        return report.with("delay", (delay.isZero() ? SHORTEST_SNOOZE : delay).toString());
      }
      waits.get(0).forEach(report::with);
      return report;
    }
  }
}
