package io.scheduleddb.client.replay;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** What the server has stored for an execution, and in which order. */
final class StoredSteps {
  static final int MAX_STEPS = 1000;

  final long attempt;

  /** The attempt with which the retry budget began, as it does after a redelivery. */
  final long firstAttempt;

  final List<StepEntry> leased;
  final WorkerNotes notes;

  /** The steps that are in the lease or have been called. */
  final Set<StepId> named = new HashSet<>();

  private final Map<StepId, StepEntry> entries = new HashMap<>();
  private final Map<StepId, Rank> ranks = new HashMap<>();
  private final Set<Long> ordersAfterCursor = new HashSet<>();
  private long cursor;

  StoredSteps(Map<String, ?> lease) {
    leased = StepEntry.listedIn(lease);
    attempt = StepEntry.number(lease, "attempt", 1);
    cursor = StepEntry.number(lease, "last_order", leased.size());
    firstAttempt = attempt - StepEntry.number(lease, "failures", 0);
    notes = new WorkerNotes(firstAttempt);
    for (StepEntry entry : leased) {
      named.add(entry.id());
      entries.put(entry.id(), entry);
      if (entry.has("done")) {
        finish(entry, StepEntry.number(entry.json(), "order", named.size()));
      }
    }
  }

  private void finish(StepEntry entry, long order) {
    long after = entry.is("failure") ? StepEntry.number(entry.details(), "after", -1) : -1;
    ranks.put(entry.id(), after < 0 ? new Rank(order, 0) : new Rank(after, order));
    notes.read(entry);
  }

  /** Adds a step that has ended during this lease, and returns false if it was known. */
  boolean add(StepEntry entry) {
    if (isDone(entry.id())) {
      return false;
    }
    long order = StepEntry.number(entry.json(), "order", cursor + 1);
    ordersAfterCursor.add(order);
    while (ordersAfterCursor.remove(cursor + 1)) {
      cursor++;
    }
    entries.put(entry.id(), entry);
    finish(entry, order);
    return true;
  }

  /** Returns the order up to which all results are known. */
  long cursor() {
    return cursor;
  }

  @Nullable StepEntry get(StepId id) {
    return entries.get(id);
  }

  Rank rank(StepId id) {
    return ranks.getOrDefault(id, Rank.UNFINISHED);
  }

  boolean isDone(StepId id) {
    return ranks.containsKey(id);
  }

  boolean isFailure(StepId id) {
    return entries.containsKey(id) && entries.get(id).is("failure");
  }

  /** Returns whether the worker may store steps that the handler could do without. */
  boolean hasRoom() {
    return named.size() < MAX_STEPS - WorkerNotes.MAX_NOTES;
  }

  boolean hasRoomForFailure() {
    return hasRoom()
        && entries.keySet().stream().filter(this::isFailure).count() < WorkerNotes.MAX_NOTES;
  }

  boolean precedesWait(StepId id) {
    return leased.stream().dropWhile(each -> !each.id().equals(id)).anyMatch(StepEntry::isWait);
  }

  /** Returns the lowest unused order. A redelivery leaves a gap where it has reopened a group. */
  long firstGap() {
    Set<Long> used =
        leased.stream()
            .map(each -> StepEntry.number(each.json(), "order", 0))
            .collect(Collectors.toSet());
    return LongStream.iterate(1, used::contains, order -> order + 1).count() + 1;
  }
}
