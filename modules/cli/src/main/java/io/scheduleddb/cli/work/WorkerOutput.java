package io.scheduleddb.cli.work;

import io.scheduleddb.cli.terminal.Terminal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Prints the worker's messages and the output of its commands from a thread of its own, so that no
/// attempt depends on whoever reads them. A slow reader slows the commands down. If it stops
/// reading, lines are buffered, and then dropped and counted. Thread-safe.
final class WorkerOutput {
  /// Commands wait while this much is buffered, unless the output is blocked.
  private static final int THROTTLE_CHARACTERS = 64 << 10;

  private static final int MAX_CHARACTERS = 4 << 20;

  /// The output counts as blocked when one line takes this long.
  private static final Duration BLOCKED_AFTER = Duration.ofSeconds(2);

  private static final Duration MAX_FINISH_TIME = Duration.ofSeconds(5);
  private static final long CHECK_INTERVAL_MS = 50;

  private final Terminal terminal;

  /// The first line stays here until it has been printed.
  private final Deque<Line> lines = new ArrayDeque<>();

  private int characters;
  private long dropped;
  private long lastProgress;
  private boolean isFinished;

  private record Line(String text, boolean isMessage) {}

  WorkerOutput(Terminal terminal) {
    this.terminal = terminal;
    Thread.ofPlatform().daemon().name("worker-output").start(this::print);
  }

  /// Queues a line for standard output.
  void show(String line) {
    offer(new Line(line, false));
  }

  /// Queues a message for standard error.
  void say(String message) {
    offer(new Line(message, true));
  }

  private synchronized void offer(Line line) {
    if (characters >= MAX_CHARACTERS) {
      dropped++;
      return;
    }
    if (lines.isEmpty()) {
      lastProgress = System.nanoTime();
      notifyAll();
    }
    lines.add(line);
    characters += line.text.length();
  }

  /// Waits for a slow reader to catch up, but only while the command is running.
  synchronized void throttle(BooleanSupplier isRunning) {
    waitWhile(() -> characters > THROTTLE_CHARACTERS && isRunning.getAsBoolean());
  }

  /// Waits briefly for the remaining lines, and returns whether all were printed.
  synchronized boolean finish() {
    isFinished = true;
    notifyAll();
    long start = System.nanoTime();
    waitWhile(() -> !lines.isEmpty() && System.nanoTime() - start < MAX_FINISH_TIME.toNanos());
    return lines.isEmpty();
  }

  private synchronized void waitWhile(BooleanSupplier condition) {
    try {
      while (condition.getAsBoolean()
          && System.nanoTime() - lastProgress < BLOCKED_AFTER.toNanos()) {
        wait(CHECK_INTERVAL_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void print() {
    try {
      for (Line line = next(); line != null; line = next()) {
        if (line.isMessage) {
          terminal.say(line.text);
        } else {
          terminal.show(line.text);
          terminal.out().flush();
        }
        printed();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized @Nullable Line next() throws InterruptedException {
    while (lines.isEmpty() && !isFinished) {
      wait();
    }
    return lines.peek();
  }

  private synchronized void printed() {
    characters -= lines.remove().text.length();
    lastProgress = System.nanoTime();
    if (dropped > 0 && characters < MAX_CHARACTERS) {
      say("Lines dropped because the worker's output was blocked: " + dropped);
      dropped = 0;
    }
    if (lines.isEmpty()) {
      notifyAll();
    }
  }
}
