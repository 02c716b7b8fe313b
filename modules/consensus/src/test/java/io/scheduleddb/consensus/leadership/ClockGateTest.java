package io.scheduleddb.consensus.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.consensus.CountingStateMachine;
import io.scheduleddb.consensus.config.ClusterClock.Standing;
import io.scheduleddb.testkit.cluster.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class ClockGateTest {
  private boolean alone;
  private final ClockGate gate = new ClockGate(() -> alone);

  @Test
  void opensWhenTheClockAgrees() {
    assertFalse(gate.isOpen(3));
    gate.compared(3, Standing.UNSURE);
    assertFalse(gate.isOpen(3));
    gate.compared(3, Standing.AGREES);
    assertTrue(gate.isOpen(3));
    gate.compared(3, Standing.UNSURE);
    assertTrue(gate.isOpen(3));
  }

  @Test
  @Tag("extended")
  void opensAfterATimeoutWhenTooFewVotersReport() throws Exception {
    Leadership leadership = new Leadership(new CountingStateMachine());
    leadership.win(3);
    assertEquals(3, gate.await(leadership));
    assertFalse(gate.agrees(3));
  }

  @Test
  @Tag("extended")
  void staysClosedAfterSkewUntilTheClockAgrees() throws Exception {
    gate.compared(3, Standing.AGREES);
    gate.compared(3, Standing.SKEWED);
    assertFalse(gate.isOpen(3));
    assertTrue(gate.isSkewed(3));
    gate.compared(3, Standing.UNSURE);
    Await.SHORT.until("the comparison timeout has passed", new Elapsed(1_200)::isOver);
    assertFalse(gate.isOpen(3));
    assertTrue(gate.isSkewed(3), "what is unsure undoes nothing");
    gate.compared(3, Standing.AGREES);
    assertTrue(gate.isOpen(3));
    assertFalse(gate.isSkewed(3));
  }

  private record Elapsed(long until) {
    Elapsed(int millis) {
      this(System.nanoTime() + millis * 1_000_000L);
    }

    boolean isOver() {
      return System.nanoTime() - until > 0;
    }
  }

  @Test
  void ignoresComparisonsFromAnotherTerm() {
    gate.compared(3, Standing.AGREES);
    assertFalse(gate.isOpen(4));
    gate.compared(3, Standing.AGREES);
    assertFalse(gate.isOpen(4), "a late answer");
    assertFalse(gate.isOpen(3));
    gate.compared(4, Standing.SKEWED);
    assertFalse(gate.isOpen(5));
    assertFalse(gate.isSkewed(5));
  }

  @Test
  void isOpenOnASingleNode() {
    alone = true;
    assertTrue(gate.isOpen(3));
  }
}
