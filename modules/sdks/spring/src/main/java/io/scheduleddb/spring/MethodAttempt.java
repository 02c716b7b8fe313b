package io.scheduleddb.spring;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.transaction.ThreadContext;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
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
  private final Map<Object, HandlerTransaction> transactions = new ConcurrentHashMap<>();
  private volatile boolean isRolledBack;
  private volatile boolean hasFailed;

  /** The thread that has committed the method's own transaction. */
  private volatile @Nullable Thread committer;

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

  /**
   * Gives each branch of {@link JobContext#all} an attempt, because it has its own transactions.
   */
  ThreadContext.Captured forBranches() {
    return () -> new MethodAttempt(job, "a branch of " + methodName).bind();
  }

  boolean isOf(String qualifiedMethodName) {
    return methodName.equals(qualifiedMethodName);
  }

  /** Returns the open transactions by their status, whose type is in an optional library. */
  Map<Object, HandlerTransaction> transactions() {
    return transactions;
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
      Object result = returned(call.proceed());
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
    job.workThread(thread);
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
    committer = Thread.currentThread();
    job.completeIfStopped(!hasFailed);
  }

  /** Records that the method has thrown an exception with which its transaction still commits. */
  void markFailed() {
    hasFailed = true;
  }

  /**
   * Passes on the method's return value. If that is a future, it decides the outcome despite a
   * commit.
   */
  @Nullable Object returned(@Nullable Object value) {
    if (Thread.currentThread().equals(committer)
        && (value instanceof Future || value instanceof CompletionStage)) {
      CompletableFuture<?> future =
          value instanceof CompletionStage<?> stage ? stage.toCompletableFuture() : null;
      job.completeIfStopped(
          future != null && future.isDone() && !future.isCompletedExceptionally());
    }
    return value;
  }

  /** Records that a transaction is rolled back because the attempt was stopped. */
  void markRolledBack() {
    isRolledBack = true;
  }

  boolean isRolledBack() {
    return isRolledBack;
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
    if (committer != null) {
      // A stop after the commit must not cause a retry of the committed work.
      Thread.interrupted();
    } else if (isRolledBack || Thread.currentThread().isInterrupted()) {
      job.throwIfStopped();
    }
  }

  @Override
  public String toString() {
    return methodName + " in " + job;
  }
}
