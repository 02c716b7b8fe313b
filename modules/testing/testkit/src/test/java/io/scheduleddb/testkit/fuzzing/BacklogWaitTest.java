package io.scheduleddb.testkit.fuzzing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class BacklogWaitTest {
  /// A job that is due every two seconds is 79 s behind, and catches up at one call per second.
  @Test
  void waitsUntilASlowBacklogIsDelivered() {
    assertEquals(80, secondsWaited(elapsed -> Math.max(0, 79 - elapsed)));
  }

  @Test
  void doesNotWaitWithoutABacklog() {
    assertEquals(0, secondsWaited(_ -> 0));
  }

  @Test
  void leavesAJobThatIsNotCatchingUpToTheFinalChecks() {
    assertEquals(10, secondsWaited(_ -> 79));
    assertEquals(10, secondsWaited(elapsed -> 79 + elapsed));
  }

  @Test
  void waitsForAtMostTenMinutes() {
    assertEquals(600, secondsWaited(elapsed -> 3_600 - elapsed));
  }

  private static long secondsWaited(LongUnaryOperator secondsBehind) {
    AtomicLong elapsed = new AtomicLong();
    BacklogWait.await(
        () -> Duration.ofSeconds(secondsBehind.applyAsLong(elapsed.get())),
        step -> elapsed.addAndGet(step.toSeconds()));
    return elapsed.get();
  }
}
