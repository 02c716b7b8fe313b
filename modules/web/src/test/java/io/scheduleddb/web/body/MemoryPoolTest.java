package io.scheduleddb.web.body;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.testkit.cluster.Await;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class MemoryPoolTest {
  private static final int MEGA = 1 << 20;

  @Test
  void rejectsAReservationThatTimesOut() {
    MemoryPool pool = new MemoryPool(3 * MEGA, Duration.ofMillis(10));
    try (MemoryPool.Part first = pool.part();
        MemoryPool.Part second = pool.part();
        MemoryPool.Part small = pool.part()) {
      first.reserve(2 * MEGA);
      small.reserve(1_000);
      var refusal = assertThrows(ProblemException.class, () -> second.reserve(2 * MEGA));
      assertEquals(Problem.Kind.UNAVAILABLE, refusal.problem().kind());
      assertFalse(second.tryReserve(2 * MEGA));
      first.keep(MEGA);
      first.keep(3 * MEGA);
      second.reserve(2 * MEGA);
    }
    try (MemoryPool.Part all = pool.part()) {
      all.reserve(3 * MEGA);
    }
  }

  @Test
  void aTenantLeavesHalfOfThePoolToOthers() {
    MemoryPool pool = new MemoryPool(4 * MEGA, Duration.ofMillis(10));
    try (MemoryPool.Part first = pool.part();
        MemoryPool.Part second = pool.part();
        MemoryPool.Part other = pool.part()) {
      first.chargeTo("billing");
      second.chargeTo("billing");
      other.chargeTo("shop");
      first.reserve(2 * MEGA);
      assertThrows(ProblemException.class, () -> second.reserve(MEGA));
      other.reserve(2 * MEGA);
      first.keep(MEGA);
      second.reserve(MEGA);
    }
    try (MemoryPool.Part large = pool.part()) {
      large.chargeTo("billing");
      large.reserve(4 * MEGA);
    }
  }

  @Test
  void capsAReservationAtThePoolSize() {
    MemoryPool pool = new MemoryPool(MEGA, Duration.ofMillis(10));
    try (MemoryPool.Part one = pool.part();
        MemoryPool.Part other = pool.part()) {
      one.reserve(100L * MEGA);
      assertThrows(ProblemException.class, () -> other.reserve(MEGA / 2));
    }
  }

  @Test
  @Timeout(60)
  void blocksUntilMemoryIsReleased() throws Exception {
    MemoryPool pool = new MemoryPool(MEGA, Duration.ofMinutes(1));
    MemoryPool.Part first = pool.part();
    first.reserve(MEGA);
    try (MemoryPool.Part second = pool.part()) {
      FutureTask<Boolean> reservation = new FutureTask<>(() -> second.reserve(MEGA), true);
      Thread waiter = Thread.ofPlatform().daemon().start(reservation);
      Await.SHORT.until(
          "the reservation blocks or ends",
          () -> !waiter.isAlive() || waiter.getState() == Thread.State.TIMED_WAITING);
      assertFalse(reservation.isDone(), "the reservation didn't wait");
      first.close();
      reservation.get();
      assertFalse(pool.part().tryReserve(MEGA), "the reservation took no memory");
    }
  }
}
