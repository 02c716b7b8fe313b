package io.scheduleddb.web.connection;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class TransferPaceTest {
  private static final long SECOND = 1_000_000_000;

  private final TransferPace pace = new TransferPace(Duration.ofSeconds(30));

  @Test
  void isStalledWhenAPieceTakesTooLong() {
    pace.waits(0);
    assertFalse(pace.isStalled(29 * SECOND));
    assertTrue(pace.isStalled(31 * SECOND));
  }

  @Test
  void isStalledDespiteATrickleOfBytes() {
    for (int second = 0; second < 30; second += 10) {
      pace.waits(second * SECOND);
      assertFalse(pace.isStalled((second + 9) * SECOND));
      pace.moved(1, (second + 10) * SECOND);
    }
    pace.waits(30 * SECOND);
    assertTrue(pace.isStalled(30 * SECOND + 1));
  }

  @Test
  void neverStallsWhilePiecesAreTransferred() {
    for (int second = 0; second < 10_000; second += 25) {
      pace.waits(second * SECOND);
      assertFalse(pace.isStalled((second + 24) * SECOND));
      pace.moved(TransferPace.PIECE, (second + 25) * SECOND);
    }
  }

  @Test
  void countsOnlyTheTimeThatItWaits() {
    pace.waits(0);
    pace.moved(1, SECOND);
    assertFalse(pace.isStalled(1_000 * SECOND));
    pace.waits(1_000 * SECOND);
    assertFalse(pace.isStalled(1_028 * SECOND));
  }
}
