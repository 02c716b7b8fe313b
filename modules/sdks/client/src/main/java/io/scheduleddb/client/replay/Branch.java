package io.scheduleddb.client.replay;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The handler itself, or one function of a call of {@code all}. */
final class Branch {
  /** Null for the handler itself. */
  final @Nullable Branch parent;

  /** Is shared by the branches that can run at the same time. */
  private final Object siblings;

  /** The steps whose work is running, innermost first. */
  final Deque<RunningStep> steps = new ArrayDeque<>();

  /** The thread that is in a call, or null between calls. */
  @Nullable Thread caller;

  @Nullable Blocker blocker;

  /** When it was blocked, as a {@link System#nanoTime}. */
  long blockedAt;

  /** Whether it waits for branches of its own. */
  boolean isJoining;

  /** Whether a suspension was thrown into it, so that its further calls are only reactions. */
  boolean isUnwound;

  /** Whether the outcome of its latest call was a step's final failure. */
  boolean isHandlingFailure;

  /** The exception with which it has ended. */
  @Nullable Throwable error;

  /** Why a call can't return yet. */
  sealed interface Blocker {}

  /** A new call that needs the history. Unlike a wait, a step or a group has an effect. */
  record Held(StepId id, boolean hasEffect) implements Blocker {}

  record Waiting(StepId id, PendingWait pending) implements Blocker {}

  /** A step whose error the job's policy retries. It never returns. */
  record Failed(String step, Throwable error) implements Blocker {}

  Branch(@Nullable Branch parent, Object siblings) {
    this.parent = parent;
    this.siblings = siblings;
  }

  /** Returns whether it runs the handler's own code. */
  boolean isOutsideCalls() {
    return caller == null;
  }

  boolean isParked() {
    return blocker != null || isJoining;
  }

  /** Returns whether it runs the work of a step, or sends a request. */
  boolean isWorking() {
    return caller != null && !isParked();
  }

  void unpark() {
    LockSupport.unpark(caller);
  }

  /** Returns this branch and its ancestors. */
  Stream<Branch> lineage() {
    return parent == null ? Stream.of(this) : Stream.concat(Stream.of(this), parent.lineage());
  }

  /** Returns whether timing can decide which of two branches makes a call first. */
  boolean overlaps(Branch other) {
    return lineage()
        .anyMatch(own ->
            other
                .lineage()
                .anyMatch(each -> !each.equals(own) && each.siblings.equals(own.siblings)));
  }
}
