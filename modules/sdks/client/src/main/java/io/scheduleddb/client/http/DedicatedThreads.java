package io.scheduleddb.client.http;

import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs requests on threads that the application cannot exhaust. The JDK's asynchronous HTTP client
 * completes its futures in the common pool, so code that fills that pool, for example with a
 * parallel stream, would otherwise hold up every response and heartbeat.
 */
public final class DedicatedThreads {
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(
          Thread.ofPlatform()
              .name("scheduled-db-request")
              .inheritInheritableThreadLocals(false)
              .daemon()
              .factory());

  private static final Queue<Runnable> TASKS = new ConcurrentLinkedQueue<>();
  private static final AtomicBoolean IS_ADDING_THREAD = new AtomicBoolean();

  private DedicatedThreads() {}

  /**
   * Returns the executor to use instead of the common pool. A task never waits for one that blocks,
   * but threads are added one at a time, so a burst of short tasks shares a few of them.
   */
  public static Executor executor() {
    return task -> {
      TASKS.add(task);
      addThreadIfNeeded();
    };
  }

  private static void addThreadIfNeeded() {
    if (!TASKS.isEmpty() && IS_ADDING_THREAD.compareAndSet(false, true)) {
      try {
        THREADS.execute(DedicatedThreads::runTasks);
      } catch (RuntimeException | OutOfMemoryError noThread) {
        IS_ADDING_THREAD.set(false);
        throw noThread;
      }
    }
  }

  private static void runTasks() {
    IS_ADDING_THREAD.set(false);
    for (Runnable task = TASKS.poll(); task != null; task = TASKS.poll()) {
      addThreadIfNeeded();
      task.run();
    }
  }

  /** Runs a blocking request. Cancelling the future interrupts it. */
  @SuppressWarnings("FutureReturnValueIgnored") // The callback cannot fail.
  static <T> CompletableFuture<T> run(Callable<T> request) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Future<?> task =
        THREADS.submit(() -> {
          try {
            result.complete(request.call());
          } catch (Exception e) {
            result.completeExceptionally(e);
          }
        });
    result.whenComplete((done, thrown) -> {
      if (result.isCancelled()) {
        task.cancel(true);
      }
    });
    return result;
  }
}
