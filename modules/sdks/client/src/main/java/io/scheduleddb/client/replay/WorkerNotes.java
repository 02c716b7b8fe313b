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

  /** In these notes, release 1.5 revokes caught exceptions. */
  private static final String RETRIED = "(retried steps)";

  /** The names of the steps that have succeeded inside each outer step. */
  final Map<String, List<String>> inside = new HashMap<>();

  private final Set<String> nested = new HashSet<>();
  private final Set<StepId> revoked = new HashSet<>();

  /** The attempt with which the retry budget began, as it does after a redelivery. */
  private final long firstAttempt;

  private int lowestUse = StoredSteps.MAX_STEPS + 1;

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
    if (value.get("step") instanceof String outer && value.get("inside") instanceof List<?> list) {
      List<String> names = list.stream().map(String::valueOf).toList();
      lowestUse = Math.min(lowestUse, entry.id().use());
      inside.put(outer, names);
      nested.addAll(names);
    }
    // A final note applies only from the next redelivery.
    if (value.get("retried") instanceof List<?> ids
        && (!value.containsKey("final")
            || StepEntry.number(entry.json(), "attempt", firstAttempt) < firstAttempt)) {
      ids.forEach(id -> revoked.add(new StepEntry((Map<?, ?>) id).id()));
    }
  }

  /** Returns the note of the steps that have succeeded inside another, or null without room. */
  @Nullable NewStep ofNesting(String outer, Collection<String> names) {
    return lowestUse <= StoredSteps.MAX_STEPS + 1 - MAX_NOTES
        ? null
        : new NewStep(
            new StepId(NESTED, --lowestUse), Map.of("step", outer, "inside", List.copyOf(names)));
  }

  /** Returns whether a stored failure no longer applies, so that its step runs as the next use. */
  boolean isRevoked(StepId id) {
    return revoked.contains(id);
  }

  /** Returns whether a step is a note, or a note exempts it from being reached. */
  boolean covers(StepId id) {
    return isNote(id) || revoked.contains(id) || nested.contains(id.name());
  }
}
