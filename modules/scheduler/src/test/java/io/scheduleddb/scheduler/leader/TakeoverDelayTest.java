package io.scheduleddb.scheduler.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.scheduler.TestSchedulers;
import io.scheduleddb.testkit.simulation.SchedulerFactory.Limits;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TakeoverDelayTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private final TakeoverDelay takeover =
      new TakeoverDelay(
          TestSchedulers.options(new Limits("n1", Duration.ofSeconds(10), 1, 1, 1_000, 500)));

  private static Grant of(String... owners) {
    return new Grant(1, 1, List.of(owners), 1, null, null);
  }

  /// Returns the real duration of the wait if every step is on time, and the clock jumps by `jump`
  /// at the tenth step.
  private Duration waited(Duration jump) {
    Duration real = Duration.ZERO;
    for (int step = 0; !takeover.isOver(NOW.plus(real).plus(step < 10 ? Duration.ZERO : jump)); ) {
      Instant now = NOW.plus(real).plus(step < 10 ? Duration.ZERO : jump);
      real = real.plus(Duration.between(now, takeover.next(now)));
      step++;
    }
    return real;
  }

  @Test
  void waitsForTheOtherLeadersFenceWindowAndTheClockSkew() {
    takeover.begin(2, List.of(of("n1"), of("n2")), Duration.ZERO, NOW);
    assertEquals(Duration.ofMillis(3_250), waited(Duration.ZERO));
  }

  @Test
  void doesNotWaitForReleasedGrantsOrForItself() {
    takeover.begin(2, List.of(of("n1"), of()), Duration.ZERO, NOW);
    assertTrue(takeover.isOver(NOW));
    takeover.begin(2, List.of(), Duration.ZERO, NOW);
    assertTrue(takeover.isOver(NOW));
  }

  @Test
  void waitsUntilAClockThatWasSetBackCatchesUp() {
    takeover.calling(NOW);
    takeover.begin(2, List.of(of("n1")), Duration.ZERO, NOW.minusMillis(400));
    Instant again = NOW.minusMillis(400);
    while (!takeover.isOver(again)) {
      again = takeover.next(again);
    }
    assertEquals(NOW.plusMillis(1), again);
    takeover.calling(NOW.plusSeconds(3_600));
    takeover.begin(2, List.of(of("n1")), Duration.ZERO, NOW);
    assertEquals(Duration.ofMillis(1_250), waited(Duration.ZERO), "an hour back");
  }

  @Test
  void waitsForAClockThatIsSetBackWhileItWaitsForDelegates() {
    takeover.calling(NOW);
    takeover.begin(2, List.of(), Duration.ofMillis(300), NOW);
    assertEquals(Duration.ofMillis(1_001), waited(Duration.ofSeconds(-1)));
  }

  @Test
  void aClockJumpChangesTheWaitByAtMostOneStep() {
    takeover.begin(2, List.of(of("n2")), Duration.ZERO, NOW);
    assertEquals(Duration.ofMillis(3_250), waited(Duration.ofHours(1)), "ahead");
    takeover.begin(2, List.of(of("n2")), Duration.ZERO, NOW);
    assertEquals(Duration.ofMillis(3_270), waited(Duration.ofHours(-1)), "back");
  }
}
