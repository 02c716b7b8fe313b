package io.scheduleddb.web.body;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class MemoryPoolTest {
  private static final int MEGA = 1 << 20;

  @Test
  void refusesWhatHasNoRoomInTime() {
    MemoryPool pool = new MemoryPool(3 * MEGA, Duration.ofMillis(10));
    try (MemoryPool.Part first = pool.part();
        MemoryPool.Part second = pool.part();
        MemoryPool.Part small = pool.part()) {
      first.have(2 * MEGA);
      small.have(1_000);
      var refusal = assertThrows(ProblemException.class, () -> second.have(2 * MEGA));
      assertEquals(Problem.Kind.UNAVAILABLE, refusal.problem().kind());
      assertFalse(second.isGiven(2 * MEGA));
      first.keep(MEGA);
      first.keep(3 * MEGA);
      second.have(2 * MEGA);
    }
    try (MemoryPool.Part all = pool.part()) {
      all.have(3 * MEGA);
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
      first.have(2 * MEGA);
      assertThrows(ProblemException.class, () -> second.have(MEGA));
      other.have(2 * MEGA);
      first.keep(MEGA);
      second.have(MEGA);
    }
    try (MemoryPool.Part large = pool.part()) {
      large.chargeTo("billing");
      large.have(4 * MEGA);
    }
  }

  @Test
  void givesAllThereIsToWhoeverWantsMore() {
    MemoryPool pool = new MemoryPool(MEGA, Duration.ofMillis(10));
    try (MemoryPool.Part one = pool.part();
        MemoryPool.Part other = pool.part()) {
      one.have(100L * MEGA);
      assertThrows(ProblemException.class, () -> other.have(MEGA / 2));
    }
  }

  @Test
  void hasOthersWaitForTheirTurn() {
    MemoryPool pool = new MemoryPool(MEGA, Duration.ofMinutes(1));
    MemoryPool.Part first = pool.part();
    first.have(MEGA);
    var second =
        CompletableFuture.runAsync(() -> {
          try (MemoryPool.Part part = pool.part()) {
            part.have(MEGA);
          }
        });
    first.close();
    second.join();
  }
}
