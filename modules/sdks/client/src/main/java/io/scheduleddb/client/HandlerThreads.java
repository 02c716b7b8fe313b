package io.scheduleddb.client;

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
 * an inheritable thread-local detects. Threads inherit nothing but a flag of the JDK's own class.
 */
final class HandlerThreads {
  private static final ThreadLocal<@Nullable AtomicBoolean> HAS_FORKED =
      new InheritableThreadLocal<>() {
        @Override
        protected @Nullable AtomicBoolean childValue(@Nullable AtomicBoolean parent) {
          if (parent != null) {
            parent.set(true);
          }
          return null;
        }
      };

  private static final ThreadLocal<@Nullable AtomicBoolean> IS_WORKING =
      new InheritableThreadLocal<>();

  private final AtomicBoolean hasForked = new AtomicBoolean();
  private volatile Thread handler = Thread.currentThread();
  private volatile @Nullable Thread workThread;

  /** Makes the current thread the handler's, and returns the action that undoes that. */
  Runnable bind() {
    Thread outer = handler;
    AtomicBoolean outerFlag = HAS_FORKED.get();
    handler = Thread.currentThread();
    HAS_FORKED.set(hasForked);
    return () -> {
      handler = outer;
      HAS_FORKED.set(outerFlag);
    };
  }

  /** Names the thread that continues the handler, which therefore is no branch. */
  void workThread(@Nullable Thread thread) {
    workThread = thread;
    hasForked.set(false);
  }

  Thread own() {
    Thread other = workThread;
    return other == null ? handler : other;
  }

  /** Returns whether the handler waits for several tasks in a way that outlasts a failed one. */
  boolean isInvokingTasks() {
    return Stream.of(own().getStackTrace())
        .map(StackTraceElement::getMethodName)
        .anyMatch(method -> method.equals("invokeAll") || method.equals("invokeAny"));
  }

  boolean isBranch(Thread thread) {
    return !thread.equals(handler) && !thread.equals(workThread);
  }

  /** Returns whether the handler's thread has created a thread since the last call. */
  boolean takeFork() {
    return hasForked.getAndSet(false);
  }

  /** Runs a request, whose threads are no branches. */
  static <T> T unwatched(Supplier<T> request) {
    AtomicBoolean flag = HAS_FORKED.get();
    HAS_FORKED.set(null);
    try {
      return request.get();
    } finally {
      HAS_FORKED.set(flag);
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

  /** Returns whether the current thread runs the work of a step, or was started by running work. */
  static boolean isInsideStep() {
    AtomicBoolean isWorking = IS_WORKING.get();
    return isWorking != null && isWorking.get();
  }

  static @Nullable AtomicBoolean enclosingWork() {
    return IS_WORKING.get();
  }
}
