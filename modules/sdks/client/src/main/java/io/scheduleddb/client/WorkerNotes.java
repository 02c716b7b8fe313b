package io.scheduleddb.client;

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
 * them. It isn't thread-safe.
 */
final class WorkerNotes {
  /** Keeps most of the steps for the handler. */
  static final int MAX_NOTES = 100;

  private static final String NESTED = "(nested steps)";
  private static final String RETRIED = "(retried steps)";

  private final Map<String, Integer> lowestUses = new HashMap<>();
  private final Map<String, List<String>> inside = new HashMap<>();
  private final Set<StepId> retried = new HashSet<>();

  /** A note to store. */
  record Note(StepId id, Step.Kind kind, Map<String, Object> value) {}

  static boolean isNote(StepId id) {
    return (id.name().equals(NESTED) || id.name().equals(RETRIED))
        && id.use() > StoredSteps.MAX_STEPS - 2 * MAX_NOTES;
  }

  /** Reads a stored step if it is a note. */
  void read(Step step) {
    if (!isNote(StepId.of(step)) || !(step.result() instanceof Map<?, ?> value)) {
      return;
    }
    lowestUses.merge(step.name(), step.use(), Math::min);
    if (value.get("step") instanceof String outer && value.get("inside") instanceof List<?> names) {
      inside.put(outer, names.stream().map(String::valueOf).toList());
    }
    if (value.get("retried") instanceof List<?> ids) {
      for (Object each : ids) {
        if (each instanceof Map<?, ?> id
            && id.get("name") instanceof String name
            && id.get("use") instanceof Long use) {
          retried.add(new StepId(name, use.intValue()));
        }
      }
    }
  }

  /** Returns the note of the steps that have succeeded inside another, or null without room. */
  @Nullable Note ofNesting(String outer, Collection<String> names) {
    if (lowestUse(NESTED) <= StoredSteps.MAX_STEPS + 1 - MAX_NOTES) {
      return null;
    }
    return new Note(
        next(NESTED), Step.Kind.STEP, Map.of("step", outer, "inside", List.copyOf(names)));
  }

  /** Returns the note that revokes stored failures. It is a failure, because it is no progress. */
  Note ofRetry(Collection<StepId> ids) {
    List<?> listed = ids.stream().map(id -> Map.of("name", id.name(), "use", id.use())).toList();
    return new Note(
        next(RETRIED),
        Step.Kind.FAILURE,
        Map.of("name", "Retry", "message", "these failed steps run again", "retried", listed));
  }

  private int lowestUse(String name) {
    return lowestUses.getOrDefault(name, StoredSteps.MAX_STEPS + 1);
  }

  private StepId next(String name) {
    lowestUses.put(name, lowestUse(name) - 1);
    return new StepId(name, lowestUse(name));
  }

  List<String> inside(String outer) {
    return inside.getOrDefault(outer, List.of());
  }

  /** Returns whether a stored failure no longer applies, so that its step runs as the next use. */
  boolean isRetried(StepId id) {
    return retried.contains(id);
  }
}
