package io.scheduleddb.testkit.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class AwaitTest {
  private static final Await ONCE = Await.within(Duration.ZERO);

  @Test
  void returnsTheFirstAcceptedValue() {
    AtomicInteger polls = new AtomicInteger();
    int accepted = Await.SHORT.untilValue("it exceeds 2", polls::incrementAndGet, it -> it > 2);
    assertEquals(3, accepted);
  }

  @Test
  void aTimeoutReportsTheDescriptionAndWhatWasObserved() {
    assertTimesOut("n1 leads", () -> ONCE.until("n1 leads", () -> false));
    assertTimesOut(
        "n1 leads; state: down", () -> ONCE.until("n1 leads", () -> false, () -> "down"));
    assertTimesOut("the term is 2; last value: 1", () -> ONCE.untilEquals("the term", 2, () -> 1));
  }

  @Test
  void anInterruptReportsTheDescription() {
    Thread.currentThread().interrupt();
    assertEquals(
        "interrupted while waiting until the term is 2; last value: 1",
        assertThrows(
                IllegalStateException.class, () -> Await.LONG.untilEquals("the term", 2, () -> 1))
            .getMessage());
  }

  private static void assertTimesOut(String expected, Executable wait) {
    assertEquals(
        "timed out after 0 ms waiting until " + expected,
        assertThrows(WaitTimeoutException.class, wait).getMessage());
  }
}
