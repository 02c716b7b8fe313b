package io.scheduleddb.client;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** What the server has stored for an execution, and in which order. It isn't thread-safe. */
final class StoredSteps {
  static final int MAX_STEPS = 1000;

  private final Set<StepId> ids = new HashSet<>();
  private final Map<StepId, Step> steps = new HashMap<>();
  private final Map<StepId, Rank> ranks = new HashMap<>();
  private final Set<Long> ordersAfterCursor = new HashSet<>();
  private final Set<StepId> beforeWait = new HashSet<>();

  /** The steps and waits that an earlier pass has called, but this one hasn't. */
  private final Set<StepId> uncalled = new HashSet<>();

  private final WorkerNotes notes = new WorkerNotes();
  private final long storedFailures;
  private final boolean isOrdered;

  /** All orders up to this one are known. */
  private long cursor;

  private long failures;

  /**
   * The position of a result among all others.
   *
   * @param order the server's number, or for a failure the cursor when it was thrown
   * @param failure 0, or a number that sorts the failures with one order
   */
  record Rank(long order, long failure) implements Comparable<Rank> {
    @Override
    public int compareTo(Rank other) {
      return order == other.order
          ? Long.compare(failure, other.failure)
          : Long.compare(order, other.order);
    }
  }

  StoredSteps(JsonObject lease) {
    List<Step> all = lease.objects("steps").stream().map(Step::new).toList();
    isOrdered = lease.value("last_order") != null;
    cursor = lease.integer("last_order").orElse((long) all.size());
    failures = cursor;
    storedFailures = all.stream().filter(step -> step.kind() == Step.Kind.FAILURE).count();
    boolean hasLaterWait = false;
    for (int i = all.size() - 1; i >= 0; i--) {
      Step step = all.get(i);
      notes.read(step);
      if (hasLaterWait) {
        beforeWait.add(StepId.of(step));
      }
      hasLaterWait |= step.until().isPresent() || step.kind() == Step.Kind.CHILDREN;
      steps.put(StepId.of(step), step);
      ids.add(StepId.of(step));
      if (step.isDone()) {
        ranks.put(StepId.of(step), rank(step, step.json().integer("order").orElse(i + 1L)));
      }
      // An event without a deadline was sent before any pass waited for it.
      if (step.kind() != Step.Kind.EVENT || step.until().isPresent()) {
        uncalled.add(StepId.of(step));
      }
    }
    uncalled.removeIf(id -> WorkerNotes.isNote(id) || notes.isRetried(id));
  }

  private static Rank rank(Step step, long order) {
    return step.kind() == Step.Kind.FAILURE
            && step.result() instanceof Map<?, ?> value
            && value.get("after") instanceof Long after
        ? new Rank(after, order)
        : new Rank(order, 0);
  }

  /** Returns whether the server has orders, numbered names, events and concurrent waits. */
  boolean isOrdered() {
    return isOrdered;
  }

  WorkerNotes notes() {
    return notes;
  }

  /** Returns the number of failures that earlier leases have stored. */
  long failures() {
    return storedFailures;
  }

  /** Returns whether the worker may store steps that the handler could do without. */
  boolean hasRoom() {
    return isOrdered && ids.size() < MAX_STEPS - WorkerNotes.MAX_NOTES;
  }

  boolean precedesWait(StepId id) {
    return beforeWait.contains(id);
  }

  long cursor() {
    return cursor;
  }

  @Nullable Step get(StepId id) {
    return steps.get(id);
  }

  /** Returns whether a step is in the lease or has been called. */
  boolean isNamed(StepId id) {
    return ids.contains(id);
  }

  /** Returns whether this pass has yet to repeat a call of an earlier one. */
  boolean expectsCalls() {
    return !uncalled.isEmpty();
  }

  /** Records that this pass skips a step, because the enclosing one is stored. */
  void skipInside(String name) {
    uncalled.remove(new StepId(name, 1));
  }

  /** Throws unless the server would store the call. */
  void admit(StepCall call) {
    uncalled.remove(call.id);
    Step.Kind before = call.stored == null ? call.kind : call.stored.kind();
    if ((before == Step.Kind.FAILURE ? Step.Kind.STEP : before) != call.kind) {
      throw JobFailedException.permanent(
          "the step %s was stored with the kind %s, but is now used with the kind %s; choose another name"
              .formatted(call.id, EnumNames.of(before), EnumNames.of(call.kind)));
    }
    if (ids.add(call.id) && ids.size() > MAX_STEPS) {
      throw JobFailedException.permanent(
          "the step %s exceeds the limit of %d steps; use children for more work"
              .formatted(call.id, MAX_STEPS));
    }
    if (!isOrdered && call.kind == Step.Kind.EVENT) {
      throw needsUpgrade("waiting for the event " + call.id);
    }
    if (!isOrdered && call.id.use() > 1) {
      throw needsUpgrade("using the step name \"" + call.id.name() + "\" twice");
    }
  }

  static JobFailedException needsUpgrade(String subject) {
    return new JobFailedException(subject + " needs release 1.3 on all nodes of the cluster");
  }

  /** Returns the rank of a step that is done, or else null. */
  @Nullable Rank rank(StepId id) {
    return ranks.get(id);
  }

  void forEachDone(BiConsumer<Step, Rank> action) {
    ranks.forEach((id, rank) -> {
      if (!WorkerNotes.isNote(id) && !notes.isRetried(id)) {
        action.accept(Objects.requireNonNull(steps.get(id)), rank);
      }
    });
  }

  /** Returns the rank of a failure that is thrown now. */
  Rank nextFailure() {
    return new Rank(cursor, ++failures);
  }

  /** Adds a step that has ended during this lease. Returns null if it was already known. */
  @Nullable Rank add(Step step) {
    StepId id = StepId.of(step);
    if (ranks.containsKey(id)) {
      return null;
    }
    long order = step.json().integer("order").orElse(cursor + 1);
    ordersAfterCursor.add(order);
    while (ordersAfterCursor.remove(cursor + 1)) {
      cursor++;
    }
    Rank rank = rank(step, order);
    notes.read(step);
    steps.put(id, step);
    ranks.put(id, rank);
    return rank;
  }
}
