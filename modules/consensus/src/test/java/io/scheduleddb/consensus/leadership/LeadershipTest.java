package io.scheduleddb.consensus.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.consensus.CountingStateMachine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeadershipTest {
  private final List<String> recorded = new ArrayList<>();
  private Runnable whileLeading = () -> {};
  private final Leadership leadership =
      new Leadership(
          new CountingStateMachine() {
            @Override
            public void leading(long term) {
              recorded.add("leading " + term);
              whileLeading.run();
            }

            @Override
            public void following() {
              recorded.add("following");
            }
          });

  @Test
  void leadsOnlyAfterTheStateMachineWasNotified() {
    leadership.win(3);
    assertFalse(leadership.leads());
    leadership.tell(3);
    assertTrue(leadership.leads());
    leadership.lose();
    assertFalse(leadership.leads());
    assertEquals(List.of("leading 3", "following"), recorded);
  }

  @Test
  void neverReportsAWinThatWasAlreadyLost() {
    leadership.win(3);
    leadership.lose();
    leadership.tell(3);
    assertFalse(leadership.leads());
    assertEquals(List.of("following"), recorded);
  }

  @Test
  void reportsTheLossLastIfItOccursWhileTheWinIsReported() {
    whileLeading = leadership::lose;
    leadership.win(3);
    leadership.tell(3);
    assertFalse(leadership.leads());
    assertEquals(List.of("leading 3", "following", "following"), recorded);
  }

  @Test
  void timestampsDoNotAdvanceWhileTheClockIsBehind() {
    EntryClock clock = new EntryClock(() -> Instant.ofEpochMilli(1_000));
    assertEquals(1_000, clock.stamp().toEpochMilli());
    clock.observe(Instant.ofEpochMilli(5_000));
    assertEquals(5_000, clock.stamp().toEpochMilli());
  }
}
