package io.scheduleddb.consensus.address;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PlannedShutdownsTest {
  private long nanos;
  private final PlannedShutdowns shutdowns = new PlannedShutdowns(() -> nanos);

  @Test
  void warningsResumeIfAMemberStaysDown() {
    shutdowns.stopping("n1~a");
    assertTrue(shutdowns.isMentionedIn("n2~b->n1~a: failed"));
    assertFalse(shutdowns.isMentionedIn("n2~b->n3~c: failed"));

    nanos += PlannedShutdowns.MAX_ABSENCE.toNanos();

    assertFalse(shutdowns.isMentionedIn("n2~b->n1~a: failed"));
  }

  @Test
  void aRestartedMemberHasAShortTimeToReconnect() {
    shutdowns.stopping("n1~a");
    shutdowns.started("n1~a");
    shutdowns.started("n3~c");
    assertTrue(shutdowns.includes("n1~a"));
    assertFalse(shutdowns.includes("n3~c"));

    nanos += PlannedShutdowns.RECONNECTION.toNanos();

    assertFalse(shutdowns.includes("n1~a"));
  }
}
