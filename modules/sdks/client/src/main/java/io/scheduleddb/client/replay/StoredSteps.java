package io.scheduleddb.client.replay;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the server has stored for an execution, and in which order. */
final class StoredSteps {
  static final int MAX_STEPS = 1000;

  /** The steps of the lease, in the order of their creation. */
  final List<StepEntry> leased;

  final WorkerNotes notes;

  /** A step with the copy of a caught exception that still applies, or null. */
  final @Nullable StepId caughtError;

  /** The steps that are in the lease or have been called. */
  final Set<StepId> named = new HashSet<>();

  /** The name of the step whose failure has caused this retry. */
  private final @Nullable Object failedStep;

  private final Map<StepId, StepEntry> entries = new HashMap<>();
  private final Map<StepId, Long> orders = new HashMap<>();
  private final Set<Long> ordersAfterCursor = new HashSet<>();
  private long cursor;

  StoredSteps(Map<String, ?> lease) {
    leased = StepEntry.listedIn(lease);
    failedStep = lease.get("failed_step");
    cursor = StepEntry.number(lease, "last_order", leased.size());
    notes =
        new WorkerNotes(
            StepEntry.number(lease, "attempt", 1) - StepEntry.number(lease, "failures", 0));
    for (StepEntry entry : leased) {
      named.add(entry.id());
      entries.put(entry.id(), entry);
      if (entry.has("done")) {
        orders.put(entry.id(), StepEntry.number(entry.json(), "order", named.size()));
        notes.read(entry);
      }
    }
    caughtError =
        leased.stream()
            .filter(FailureRecords::isCaughtError)
            .map(StepEntry::id)
            .filter(id -> !WorkerNotes.isNote(id) && !notes.isRevoked(id))
            .findFirst()
            .orElse(null);
  }

  /** Adds a step that has ended during this lease, unless it is known. */
  void add(StepEntry entry) {
    if (isDone(entry.id())) {
      return;
    }
    long order = StepEntry.number(entry.json(), "order", cursor + 1);
    ordersAfterCursor.add(order);
    while (ordersAfterCursor.remove(cursor + 1)) {
      cursor++;
    }
    entries.put(entry.id(), entry);
    orders.put(entry.id(), order);
    notes.read(entry);
  }

  /** Returns the order up to which all results are known. */
  long cursor() {
    return cursor;
  }

  @Nullable StepEntry get(StepId id) {
    return entries.get(id);
  }

  /** Returns the place of a step in the order of finishing, or the highest number if it is open. */
  long order(StepId id) {
    return orders.getOrDefault(id, Long.MAX_VALUE);
  }

  boolean isDone(StepId id) {
    return orders.containsKey(id);
  }

  boolean isSealed(StepId group) {
    return Stream.ofNullable(get(group)).anyMatch(each -> each.has("sealed"));
  }

  boolean isFailedStep(StepId id) {
    return id.name().replace('\n', ' ').equals(failedStep);
  }

  /** Returns whether an earlier pass has stored a step or a wait. An early event is neither. */
  boolean hasProgress() {
    return leased.stream()
        .filter(each -> !each.id().name().endsWith(History.CHANGED))
        .anyMatch(each -> !each.is("event") || each.json().get("until") != null);
  }

  /** Returns the note of the steps inside another, or null if there are none or room is short. */
  @Nullable NewStep noteOfNesting(RunningStep outer) {
    return outer.inside.isEmpty() || named.size() >= MAX_STEPS - WorkerNotes.MAX_NOTES
        ? null
        : notes.ofNesting(outer.id.name(), outer.inside);
  }
}
