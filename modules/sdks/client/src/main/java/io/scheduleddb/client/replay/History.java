package io.scheduleddb.client.replay;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stored calls that a pass must reach before it starts anything new: the steps and groups that
 * precede a real wait. This catches changed code before it repeats an effect. A backoff, a snooze
 * and a retry are no real waits, so a retry can pass steps by, as it does if its list has shrunk.
 */
final class History {
  static final String CHANGED = " (changed)";

  private final PassMarks marks;

  /** The calls that this worker's previous pass has reached after it was unwound. */
  private final Set<StepId> proven;

  private final Set<StepId> reached = new HashSet<>();
  private final Set<StepId> missing = new LinkedHashSet<>();

  /** The unreached steps that aren't history, and must not become history by a later wait. */
  private final Set<StepId> optional = new LinkedHashSet<>();

  /** The position in the lease of each step, and of each unreached wait by the ID of its call. */
  private final Map<StepId, Integer> positions = new HashMap<>();

  private final Map<StepId, Integer> missingWaits = new LinkedHashMap<>();

  History(StoredSteps stored, PassMarks marks, Set<StepId> proven) {
    this.marks = marks;
    this.proven = proven;
    List<StepEntry> entries = stored.leased;
    int lastWait = entries.size() - 1;
    while (lastWait >= 0 && !isRealWait(entries.get(lastWait))) {
      lastWait--;
    }
    for (int i = 0; i < entries.size(); i++) {
      StepEntry entry = entries.get(i);
      StepId id = entry.id();
      positions.put(id, i);
      if (hasEffect(entry) && !stored.notes.covers(id)) {
        boolean isHistory = i <= lastWait || stored.order(id) <= marks.historyOrder;
        (isHistory && !marks.isSkipped(id) ? missing : optional).add(id);
      } else if (isRealWait(entry) && !(entry.is("event") && marks.isOpen(id))) {
        String name = id.name().replaceFirst(" \\(deadline\\)$", Choice.DECISION);
        missingWaits.put(new StepId(name, id.use()), i);
      }
    }
    missing.removeAll(proven);
    missingWaits.keySet().removeAll(proven);
  }

  private static boolean isRealWait(StepEntry entry) {
    String name = entry.id().name();
    return (entry.is("sleep") && !name.endsWith(FailureRecords.BACKOFF))
        || (entry.is("event") && entry.json().get("until") != null)
        || (entry.is("children") && entry.has("sealed"))
        || (entry.is("step") && name.endsWith(Choice.DECISION));
  }

  private static boolean hasEffect(StepEntry entry) {
    return !entry.is("sleep")
        && !entry.is("event")
        && Stream.of(FailureRecords.MARKER, CHANGED, Choice.DECISION)
            .noneMatch(entry.id().name()::endsWith);
  }

  void reach(StepId id) {
    reached.add(id);
    missing.remove(id);
    missingWaits.remove(id);
    if (optional.remove(id)) {
      marks.setSkipped(id, false);
    }
  }

  void retire(Predicate<String> name) {
    missing.stream().filter(id -> name.test(id.name())).forEach(optional::add);
    missing.removeAll(optional);
    missingWaits.keySet().removeIf(id -> name.test(givenName(id).name()));
  }

  /** Marks the steps that this pass has passed by, before a real wait would make them history. */
  void skipUnreached() {
    optional.forEach(id -> marks.setSkipped(id, true));
  }

  /**
   * Returns a stored call that must be reached before a new one. A repeated name is matched by its
   * position, so it also needs the waits since its previous use.
   */
  Optional<StepId> obstacle(Branch.Held call) {
    if (!missing.isEmpty()) {
      return Optional.of(missing.iterator().next());
    }
    Integer previous = call.hasEffect() ? positions.get(call.id().plus(-1)) : null;
    return previous == null
        ? Optional.empty()
        : missingWaits.entrySet().stream()
            .filter(each -> each.getValue() > previous)
            .map(Map.Entry::getKey)
            .findFirst();
  }

  /** Returns the error message for a call that has an obstacle. */
  Optional<String> violation(Branch.Held call) {
    return obstacle(call)
        .map(id ->
            "the handler calls %s before it has reached %s, which this execution has stored before or as a wait. Nothing new has run. Restore the code, or use job.changed for an added step and job.retire for a removed one. A list that names steps must be read in a step"
                .formatted(givenName(call.id()), givenName(id)));
  }

  private static StepId givenName(StepId id) {
    return new StepId(id.name().replaceFirst("( \\(wait\\))? \\(decision\\)$", ""), id.use());
  }

  /** Returns the calls that the handler is known to reach. */
  Set<StepId> proof() {
    return Stream.concat(proven.stream(), reached.stream()).collect(Collectors.toSet());
  }
}
