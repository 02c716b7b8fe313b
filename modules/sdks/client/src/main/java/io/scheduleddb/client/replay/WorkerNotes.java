package io.scheduleddb.client.replay;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The steps in which a worker stores what later passes must know about other steps. Their uses
 * count down from the limit of steps, so a handler that has a step of the same name can't reach
 * them.
 */
final class WorkerNotes {
  /** Keeps most of the steps for the handler. */
  static final int MAX_NOTES = 100;

  private static final String NESTED = "(nested steps)";
  private static final String RETRIED = "(retried steps)";

  /** The names of the steps that have succeeded inside each outer step. */
  final Map<String, List<String>> inside = new HashMap<>();

  private final Map<String, Integer> lowestUses = new HashMap<>();
  private final Set<StepId> retried = new HashSet<>();

  private final long firstAttempt;

  /** A step to store. */
  record Note(StepId id, String kind, @Nullable Object value) {}

  WorkerNotes(long firstAttempt) {
    this.firstAttempt = firstAttempt;
  }

  static boolean isNote(StepId id) {
    return (id.name().equals(NESTED) || id.name().equals(RETRIED))
        && id.use() > StoredSteps.MAX_STEPS - 2 * MAX_NOTES;
  }

  /** Reads a stored step if it is a note. */
  void read(StepEntry entry) {
    if (!isNote(entry.id())) {
      return;
    }
    Map<?, ?> value = entry.details();
    lowestUses.merge(entry.id().name(), entry.id().use(), Math::min);
    if (value.get("step") instanceof String outer && value.get("inside") instanceof List<?> names) {
      inside.put(outer, names.stream().map(String::valueOf).toList());
    }
    boolean isFinal = value.containsKey("final");
    if (value.get("retried") instanceof List<?> ids
        && (!isFinal || StepEntry.number(entry.json(), "attempt", firstAttempt) < firstAttempt)) {
      ids.forEach(id -> retried.add(new StepEntry((Map<?, ?>) id).id()));
    }
  }

  /** Returns the note of the steps that have succeeded inside another, or null without room. */
  @Nullable Note ofNesting(String outer, Collection<String> names) {
    return lowestUse(NESTED) <= StoredSteps.MAX_STEPS + 1 - MAX_NOTES
        ? null
        : new Note(next(NESTED), "step", Map.of("step", outer, "inside", List.copyOf(names)));
  }

  /**
   * Returns the note that revokes stored failures. It is a failure, because it is no progress.
   *
   * @param isFinal limits it to a redelivery, because the worker may crash before its report
   */
  Note ofRetry(Collection<StepId> ids, boolean isFinal) {
    Map<String, Object> value = new HashMap<>(isFinal ? Map.of("final", true) : Map.of());
    value.putAll(Map.of("name", "Retry", "message", "these failed steps run again"));
    value.put(
        "retried", ids.stream().map(id -> Map.of("name", id.name(), "use", id.use())).toList());
    return new Note(next(RETRIED), "failure", value);
  }

  private int lowestUse(String name) {
    return lowestUses.getOrDefault(name, StoredSteps.MAX_STEPS + 1);
  }

  private StepId next(String name) {
    lowestUses.put(name, lowestUse(name) - 1);
    return new StepId(name, lowestUse(name));
  }

  /** Returns whether a stored failure no longer applies, so that its step runs as the next use. */
  boolean isRetried(StepId id) {
    return retried.contains(id);
  }
}
