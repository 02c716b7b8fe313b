package io.scheduleddb.bench.peer;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/// Threads that each create one job at a time.
record Callers(List<Thread> threads) {
  static final String RECEIVER = "http://127.0.0.1:9/never-called";

  /// Starts threads that together call `create` with each index below `jobs`.
  static Callers start(int jobs, int callers, IntConsumer create) {
    AtomicInteger next = new AtomicInteger();
    Runnable caller =
        () -> {
          for (int i = next.getAndIncrement(); i < jobs; i = next.getAndIncrement()) {
            create.accept(i);
          }
        };
    return new Callers(
        Stream.generate(() -> Thread.ofPlatform().start(caller)).limit(callers).toList());
  }

  static Instant tomorrow() {
    return Instant.now().plus(Duration.ofDays(1));
  }

  void join() throws InterruptedException {
    for (Thread thread : threads) {
      thread.join();
    }
  }
}
