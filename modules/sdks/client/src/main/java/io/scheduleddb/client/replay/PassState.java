package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.StepCall.Phase;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a pass, and how it has ended. A handler can catch anything, so a suspension or a
 * misuse is recorded here before it is thrown. From then on, no step starts, and the record decides
 * the outcome.
 */
final class PassState {
  final PassHost host;
  final HandlerThreads threads;
  final PassTimer timer;
  final StoredSteps stored;
  final PassMarks marks;
  final OpenEvents openEvents;

  /** The calls that haven't returned. */
  final Set<StepCall> calls = new LinkedHashSet<>();

  /** The first try of each call. */
  final Map<StepId, StepCall> made = new LinkedHashMap<>();

  /** The number of calls so far. */
  int serial;

  private @Nullable CallHistory history;

  /** The highest order among the results that have been delivered. */
  long received;

  /** Whether the handler has started a thread, or has made a call on another one. */
  boolean hasBranches;

  /** Whether a race may have been decided in a way that the open calls don't show. */
  boolean hasDecided;

  /** Whether the handler has ended, and the pass waits for its running steps. */
  boolean isSettling;

  /** The name of the step whose failure has caused this retry. */
  private final @Nullable Object failedStep;

  boolean hasReachedFailedStep;

  @Nullable Suspension suspension;
  @Nullable Throwable failure;

  PassState(Map<String, ?> lease, PassHost host, HandlerThreads threads, PassTimer timer) {
    this.threads = threads;
    this.host = host;
    this.timer = timer;
    stored = new StoredSteps(lease);
    marks = new PassMarks(lease);
    openEvents = new OpenEvents(this, lease);
    failedStep = lease.get("failed_step");
  }

  /** Returns whether neither this pass nor an earlier one has shown any concurrency. */
  boolean isSequential() {
    return !hasBranches && marks.isEmpty();
  }

  /** Reads the history on its first use, so that a sequential handler doesn't pay for it. */
  CallHistory history() {
    if (history == null) {
      history = new CallHistory(stored, marks);
      made.values().forEach(history::claim);
    }
    return history;
  }

  Rank rank(StepCall call) {
    return stored.rank(call.id).after(call.since);
  }

  boolean isFailedStep(StepId id) {
    return id.name().replace('\n', ' ').equals(failedStep);
  }

  synchronized <T extends @Nullable Object> T locked(Supplier<T> action) {
    return action.get();
  }

  List<StepCall> calls(Phase phase) {
    return calls.stream().filter(call -> call.phase == phase).toList();
  }

  boolean isOpen() {
    return failure == null && suspension == null && !isSettling;
  }

  synchronized <T extends Throwable> T fail(T error) {
    failure = Objects.requireNonNullElse(failure, error);
    wakeAll();
    return error;
  }

  RuntimeException reject(String format, Object... arguments) {
    return fail(host.newFailure(format.formatted(arguments), true));
  }

  void wakeAll() {
    calls.stream()
        .filter(call -> call.phase != Phase.ACTIVE)
        .forEach(call -> timer.unpark(call.thread));
  }
}
