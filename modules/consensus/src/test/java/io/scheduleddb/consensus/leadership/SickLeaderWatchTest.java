package io.scheduleddb.consensus.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class SickLeaderWatchTest {
  private final List<Integer> transferSeconds = new ArrayList<>();
  private int looks;

  private void run(int seconds, IntPredicate isSick) {
    SickLeaderWatch watch =
        new SickLeaderWatch(
            () -> isSick.test(looks) ? "slow" : null,
            () -> transferSeconds.add(looks / 2),
            () -> looks * 500_000_000L);
    for (looks = 1; looks <= 2 * seconds; looks++) {
      watch.look();
    }
  }

  @Test
  void anOccasionalStallCausesNoTransfer() {
    run(600, look -> look % 40 < 6);
    assertEquals(List.of(), transferSeconds);
  }

  @Test
  void aDiskThatCatchesUpBetweenEntriesCausesOne() {
    run(15, look -> look % 3 == 0);
    assertEquals(List.of(12), transferSeconds);
  }

  @Test
  void transfersThatDoNotHelpBecomeRare() {
    run(2_000, _ -> true);
    assertEquals(List.of(4, 14, 34, 74, 154, 314, 634, 1_234, 1_834), transferSeconds);
  }
}
