package io.scheduleddb.client;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** One call of a step or a wait. Its thread stays in the call until the call has its turn. */
final class StepCall {
  final StepId id;
  final Step.Kind kind;
  final Thread thread = Thread.currentThread();

  /** A reading of {@link CallOrder#now}. */
  final long enteredAt;

  /** The stored step when the call began. */
  final @Nullable Step stored;

  /** True while the step's work runs. The threads that the work starts inherit it. */
  final AtomicBoolean isWorking = new AtomicBoolean();

  /** The {@link #isWorking} of the step that this thread is in or was started by. */
  final @Nullable AtomicBoolean enclosing = HandlerThreads.enclosingWork();

  /** Whether a thread that this step's work started has waited. Guarded by the pass. */
  boolean enclosesWait;

  /** Whether the call has its result, and waits for its turn. Guarded by the pass. */
  boolean isQueued;

  /** The names of the steps that have succeeded inside it, at any depth. Guarded by the pass. */
  final Set<String> inside = new LinkedHashSet<>();

  /** The failures that had been thrown and weren't stored when it began. Guarded by the pass. */
  final Set<StepId> earlierFailures = new HashSet<>();

  StepCall(StepId id, Step.Kind kind, @Nullable Step stored, long enteredAt) {
    this.enteredAt = enteredAt;
    this.id = id;
    this.kind = kind;
    this.stored = stored;
  }

  /** Returns the call of a snooze, which has no name or kind because it is never stored. */
  static StepCall snooze(long enteredAt) {
    return new StepCall(new StepId("", 1), Step.Kind.UNRECOGNIZED, null, enteredAt);
  }

  boolean isSnooze() {
    return id.name().isEmpty();
  }

  @SuppressWarnings("ReferenceEquality")
  boolean encloses(StepCall other) {
    return other.enclosing == isWorking;
  }

  void wake() {
    LockSupport.unpark(thread);
  }
}
