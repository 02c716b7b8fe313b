package io.scheduleddb.storage.sqlite;

import java.time.Duration;
import java.util.function.Consumer;

/// Reports the duration of work that succeeds.
///
/// @param listener called on the thread that did the work
public record Stopwatch(Consumer<Duration> listener) {

  public void time(Runnable work) {
    long start = System.nanoTime();
    work.run();
    listener.accept(Duration.ofNanos(System.nanoTime() - start));
  }
}
