package io.scheduleddb.client.replay;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** A fair semaphore for simulated threads. */
final class SimulatedLimiter {
  private final SimulatedThreads threads;
  private final Queue<CompletableFuture<Boolean>> waiters = new ArrayDeque<>();
  private int permits;

  SimulatedLimiter(SimulatedThreads threads, int permits) {
    this.threads = threads;
    this.permits = permits;
  }

  String run(Callable<String> task) throws Exception {
    if (permits-- <= 0) {
      CompletableFuture<Boolean> turn = new CompletableFuture<>();
      waiters.add(turn);
      threads.get(turn);
    }
    try {
      return task.call();
    } finally {
      if (permits++ < 0) {
        waiters.remove().complete(true);
      }
    }
  }
}
