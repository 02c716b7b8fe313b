package io.scheduleddb.client.replay;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a handler's own thread from its branches, the other threads that call its steps. A
 * handler without branches is never delayed for them.
 *
 * <p>A branch shows itself only when it calls a step. Creating a thread is an earlier sign, which
 * an inheritable thread-local detects. Threads inherit nothing but flags of the JDK's own class.
 */
public final class HandlerThreads {
  /** A flag that is cleared when the current thread creates another. */
  private static final ThreadLocal<@Nullable AtomicBoolean> IS_ALONE =
      new InheritableThreadLocal<>() {
        @Override
        protected @Nullable AtomicBoolean childValue(@Nullable AtomicBoolean parent) {
          if (parent != null) {
            parent.set(false);
          }
          return null;
        }
      };

  private static final ThreadLocal<@Nullable AtomicBoolean> IS_WORKING =
      new InheritableThreadLocal<>();

  private final AtomicBoolean isAlone = new AtomicBoolean(true);
  private volatile Thread handler = Thread.currentThread();
  private volatile @Nullable Thread workThread;

  /** Makes the current thread the handler's, and returns the action that undoes that. */
  public Runnable bind() {
    Thread outer = handler;
    AtomicBoolean outerFlag = IS_ALONE.get();
    handler = Thread.currentThread();
    IS_ALONE.set(isAlone);
    return () -> {
      handler = outer;
      IS_ALONE.set(outerFlag);
    };
  }

  /** Names the thread that continues the handler, which therefore is no branch. */
  public void workThread(@Nullable Thread thread) {
    workThread = thread;
    isAlone.set(true);
  }

  Thread own() {
    return Objects.requireNonNullElse(workThread, handler);
  }

  public boolean isBranch() {
    return !Thread.currentThread().equals(handler) && !Thread.currentThread().equals(workThread);
  }

  /** Returns whether the handler's thread is in one of these methods. */
  boolean isIn(String... methods) {
    return Stream.of(own().getStackTrace())
        .map(StackTraceElement::getMethodName)
        .anyMatch(List.of(methods)::contains);
  }

  /** Returns whether the handler's thread has created a thread since its last call. */
  boolean hasForked() {
    return !isAlone.get();
  }

  /** Watches for the threads that the caller creates from now on, which it may then wait for. */
  void left(StepCall call) {
    if (!call.isBranch) {
      isAlone.set(true);
    }
  }

  /** Runs a request, whose threads are no branches. */
  public static <T> T unwatched(Supplier<T> request) {
    AtomicBoolean flag = IS_ALONE.get();
    IS_ALONE.set(null);
    try {
      return request.get();
    } finally {
      IS_ALONE.set(flag);
    }
  }

  /** Runs the work of a step. */
  static @Nullable Object work(StepCall step, Callable<?> work) throws Exception {
    AtomicBoolean outer = IS_WORKING.get();
    IS_WORKING.set(step.isWorking);
    step.isWorking.set(true);
    try {
      return work.call();
    } finally {
      step.isWorking.set(false);
      IS_WORKING.set(outer);
    }
  }

  /** Returns the flag of the running work that the current thread is in or was started by. */
  static @Nullable AtomicBoolean enclosingWork() {
    AtomicBoolean isWorking = IS_WORKING.get();
    return isWorking != null && isWorking.get() ? isWorking : null;
  }
}
