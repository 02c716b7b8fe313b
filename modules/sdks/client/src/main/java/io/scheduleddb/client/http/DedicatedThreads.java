package io.scheduleddb.client.http;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs requests on threads that the application cannot exhaust. The JDK's asynchronous HTTP client
 * completes its futures in the common pool, so a handler that fills that pool, for example with a
 * parallel stream, would otherwise stop its own heartbeats.
 */
final class DedicatedThreads {
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "scheduled-db-request");
        thread.setDaemon(true);
        return thread;
      });

  private DedicatedThreads() {}

  static Executor executor() {
    return THREADS;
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
