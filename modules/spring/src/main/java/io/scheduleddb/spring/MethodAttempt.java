package io.scheduleddb.spring;

import io.scheduleddb.client.JobContext;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * One call of an annotated method. It is bound to the thread that runs the method, so that the
 * transactions of that thread can find out whether the attempt was stopped.
 */
final class MethodAttempt {
  private static final ThreadLocal<MethodAttempt> CURRENT = new ThreadLocal<>();

  private final JobContext job;
  private final String methodName;
  private volatile boolean isRolledBack;
  private volatile boolean isCommitted;

  /** The executor's thread while it runs an {@code @Async} method. Guarded by this. */
  private @Nullable Thread asyncThread;

  /** Creates an attempt of the method with this qualified name. */
  MethodAttempt(JobContext job, String methodName) {
    this.job = job;
    this.methodName = methodName;
  }

  static @Nullable MethodAttempt current() {
    return CURRENT.get();
  }

  /** Makes this the current thread's attempt, and returns the action that undoes that. */
  Runnable bind() {
    MethodAttempt outer = CURRENT.get();
    CURRENT.set(this);
    return outer == null ? CURRENT::remove : () -> CURRENT.set(outer);
  }

  boolean isOf(String qualifiedMethodName) {
    return methodName.equals(qualifiedMethodName);
  }

  boolean isStopped() {
    return job.stopReason().isPresent();
  }

  /** Continues the call on an executor's thread, unless it was stopped while it was queued. */
  @Nullable Object proceedAsync(MethodInvocation call) throws Throwable {
    Runnable unbind = bind();
    setAsyncThread(Thread.currentThread());
    try {
      job.throwIfStopped();
      Object result = call.proceed();
      requireFinished();
      return result;
    } finally {
      setAsyncThread(null);
      unbind.run();
      if (isStopped()) {
        // The interrupt must not reach the executor's next task.
        Thread.interrupted();
      }
    }
  }

  private synchronized void setAsyncThread(@Nullable Thread thread) {
    asyncThread = thread;
  }

  /** Interrupts the executor's thread, and returns false if none is running the method. */
  synchronized boolean interruptAsyncThread() {
    if (asyncThread != null) {
      asyncThread.interrupt();
    }
    return asyncThread != null;
  }

  /** Records that the method's own transaction has committed. */
  void markCommitted() {
    isCommitted = true;
  }

  /** Records that a transaction is rolled back because the attempt was stopped. */
  void markRolledBack() {
    isRolledBack = true;
  }

  /** Throws if the attempt was stopped, which makes Spring roll back instead of committing. */
  void requireMayCommit() {
    job.stopReason()
        .ifPresent(reason -> {
          markRolledBack();
          throw new CancellationException(
              "the transaction was rolled back, because the handler was stopped: "
                  + reason.name().toLowerCase(Locale.ROOT));
        });
  }

  /** Throws if the method, which has returned normally on this thread, left work undone. */
  void requireFinished() throws InterruptedException {
    if (isCommitted) {
      // A stop after the commit must not cause a retry of the committed work.
      Thread.interrupted();
    } else if (isRolledBack || Thread.currentThread().isInterrupted()) {
      job.throwIfStopped();
    }
  }
}
