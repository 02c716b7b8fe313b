package io.scheduleddb.client.http;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;

/**
 * A non-blocking semaphore that limits the requests in flight. Each request needs its own
 * connection, and a server is faster with a few busy connections than with thousands. When a
 * request finishes, the thread that handles its end starts the next waiting request.
 */
final class PermitQueue {
  private final Deque<BooleanSupplier> waiting = new ArrayDeque<>();
  private int free;

  PermitQueue(int free) {
    this.free = free;
  }

  /**
   * Starts a task as soon as a permit is free.
   *
   * @param task returns whether it started. It returns false if its result is no longer needed
   */
  void start(BooleanSupplier task) {
    synchronized (this) {
      if (free == 0) {
        waiting.add(task);
        return;
      }
      free--;
    }
    if (!task.getAsBoolean()) {
      end();
    }
  }

  /** Releases the permit of a task that started. */
  void end() {
    BooleanSupplier next;
    do {
      synchronized (this) {
        next = waiting.poll();
        if (next == null) {
          free++;
          return;
        }
      }
    } while (!next.getAsBoolean());
  }
}
