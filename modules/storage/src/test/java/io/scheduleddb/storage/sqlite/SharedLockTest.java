package io.scheduleddb.storage.sqlite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.testkit.cluster.Await;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
public class SharedLockTest {
  private final SharedLock gate = new SharedLock();
  private final Queue<String> passed = new ConcurrentLinkedQueue<>();

  /// Starts `work` on a new thread, and returns once that thread is blocked or finished.
  public static Thread waiting(Runnable work) {
    Thread thread = Thread.ofPlatform().start(work);
    Await.SHORT.untilValue(
        "the thread blocks or ends",
        thread::getState,
        state -> state == Thread.State.WAITING || state == Thread.State.TERMINATED);
    return thread;
  }

  @Test
  void sharedRequestsDoNotOvertakeAnExclusiveOne() throws InterruptedException {
    gate.enter();
    gate.enter();
    Thread alone = waiting(() -> gate.alone(() -> passed.add("alone")));
    Thread later = waiting(() -> gate.pass(() -> passed.add("later")));
    gate.leave();
    assertEquals(List.of(), List.copyOf(passed));
    gate.leave();
    alone.join();
    later.join();
    assertEquals(List.of("alone", "later"), List.copyOf(passed));
  }

  @Test
  void aFailureReleasesTheLock() {
    RuntimeException failure = new IllegalStateException("on purpose");
    for (int i = 0; i < 2; i++) {
      try {
        gate.alone(() -> {
          throw failure;
        });
      } catch (IllegalStateException e) {
        passed.add("failed");
      }
    }
    assertEquals("in", gate.pass(() -> "in"));
    assertEquals(2, passed.size());
  }
}
