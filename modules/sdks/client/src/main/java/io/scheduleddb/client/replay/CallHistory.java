// Frozen inference: see package-info.java.
package io.scheduleddb.client.replay;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The calls that earlier passes have made, and which of them this pass hasn't repeated. */
final class CallHistory {
  private final StoredSteps stored;
  private final Map<String, PastCall> known = new LinkedHashMap<>();
  private final Map<String, PastCall> missing = new LinkedHashMap<>();
  private final Map<String, StepId> ids = new HashMap<>();

  /** The orders of the finished waits, by the time of their end. */
  private final NavigableMap<Long, Long> waitEnds = new TreeMap<>();

  /** The highest order that an earlier pass is known to have received. */
  final long horizon;

  /**
   * A call that was pending from the order {@code since} until its rank.
   *
   * @param role null if it has no mark, because it is sequential or another library has made it
   * @param waitStart when a wait began, or null for a step or an early event
   */
  record PastCall(String id, long since, Rank rank, @Nullable Mark role, @Nullable Long waitStart) {
    boolean isBranch() {
      return role == Mark.BRANCH || role == Mark.FOLLOWER;
    }

    boolean isWait() {
      return waitStart != null;
    }

    boolean wasMadeBefore(Rank result) {
      return since < result.order() || (role != null && rank.compareTo(result) < 0);
    }

    boolean endedAfter(long order) {
      return rank.order() > order || (role != null && rank.order() == order && rank.offset() > 0);
    }
  }

  CallHistory(StoredSteps stored, PassMarks marks) {
    this.stored = stored;
    for (Mark role : List.of(Mark.HANDLER, Mark.BRANCH, Mark.FOLLOWER)) {
      for (String id : marks.subjects(role)) {
        long since = marks.numbers(role, id, 1).min().orElse(0);
        known.put(id, new PastCall(id, since, Rank.UNFINISHED, role, null));
      }
    }
    readEntries();
    marks.subjects(Mark.OPEN).forEach(known::remove);
    horizon = known.values().stream().mapToLong(PastCall::since).max().orElse(0);
    missing.putAll(known);
    marks.subjects(Mark.FREE).forEach(missing::remove);
    marks.subjects(Mark.CANCELLED).forEach(missing::remove);
  }

  private void readEntries() {
    Set<String> nested = new HashSet<>();
    stored.notes.inside.values().forEach(nested::addAll);
    NavigableMap<Long, Long> ordersByEnd = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
    long gap = stored.firstGap();
    for (StepEntry entry : stored.leased) {
      StepId step = entry.id();
      String id = step.markId();
      ids.put(id, step);
      PastCall call = read(id, entry, ordersByEnd);
      boolean isUncalled = entry.is("event") && !call.isWait() && call.role == null;
      // The successors of a reopened group only seem to overlap it.
      boolean followsRepair =
          call.since >= gap && StepEntry.number(entry.json(), "attempt", 1) < stored.firstAttempt;
      boolean isSkipped =
          WorkerNotes.isNote(step) || stored.notes.isRetried(step) || nested.contains(step.name());
      if (!isUncalled && !followsRepair && !isSkipped) {
        known.put(id, call);
      }
      if (entry.has("done")) {
        long end = entry.millis("ended_at", 0);
        long order = stored.rank(step).order();
        ordersByEnd.put(end, Math.max(order, ordersByEnd.floorEntry(end).getValue()));
        if (call.isWait()) {
          waitEnds.merge(end, order, Math::min);
        }
      }
    }
  }

  private PastCall read(String id, StepEntry entry, NavigableMap<Long, Long> ordersByEnd) {
    Rank rank = stored.rank(entry.id());
    Long start = entry.isWait() ? entry.millis("started_at", 0) : null;
    PastCall marked = known.remove(id);
    if (marked != null) {
      return new PastCall(id, marked.since, rank.after(marked.since), marked.role, start);
    }
    long previous = rank.offset() > 0 ? rank.order() : rank.order() - 1;
    long since = start == null ? previous : ordersByEnd.floorEntry(start).getValue();
    return new PastCall(id, since, rank.after(since), null, start);
  }

  @Nullable PastCall get(String id) {
    return known.get(id);
  }

  void claim(StepCall call) {
    missing.remove(call.markId());
    ids.put(call.markId(), call.id);
  }

  Stream<PastCall> all() {
    return known.values().stream();
  }

  /** Returns the missing calls, including those for which the period has run out. */
  Stream<PastCall> unreached() {
    return missing.values().stream();
  }

  /** Returns whether some wait has ended between the beginning of this one and an order. */
  boolean hasWaitEnded(PastCall wait, long order) {
    if (wait.waitStart == null) {
      return false;
    }
    // On a test clock, the wait's predecessor ends at the time at which it begins.
    Map.Entry<Long, Long> next = waitEnds.ceilingEntry(wait.waitStart);
    return next != null
        && (next.getKey() > wait.waitStart ? next.getValue() <= order : wait.since < order);
  }

  Rank rankOf(String id) {
    return ids.containsKey(id) ? stored.rank(ids.get(id)) : Rank.UNFINISHED;
  }

  String nameOf(String id) {
    return ids.containsKey(id) ? "the call " + ids.get(id) : "a concurrent call";
  }
}
