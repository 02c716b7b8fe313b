package io.scheduleddb.testkit.releases;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UpgradeStepsTest {
  private static final String CHANGELOG =
      """
      ## Unreleased

      ### Upgrade steps

      - **Set `overdue_after`.** It fires **sooner**.
        - **A detail.** It isn't a step.

      ### Changes

      - **Queues are fair.** Nothing to do.

      ## 2.0

      - **Jobs have labels.** Nothing to do.

      ### Upgrade steps

      1. **Upgrade the nodes first.** The SDKs need them.

      ## 1.5

      ### Upgrade steps

      - **Repeat dry runs.** They can fail.
      """;

  @ParameterizedTest
  @ValueSource(strings = {"Set `overdue_after`", "Set `overdue_after`.", "Upgrade the nodes first"})
  void theStepsOfAllLaterReleasesApply(String title) {
    assertDoesNotThrow(() -> UpgradeSteps.from("1.5", CHANGELOG).require(title));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "Set", "A detail", "Queues are fair", "Jobs have labels", "Repeat dry runs"})
  void nothingElseIsAStep(String title) {
    UpgradeSteps steps = UpgradeSteps.from("1.5", CHANGELOG);
    assertThrows(IllegalArgumentException.class, () -> steps.require(title));
  }

  @Test
  void theReleaseNeedsASection() {
    assertThrows(IllegalArgumentException.class, () -> UpgradeSteps.from("1.4", CHANGELOG));
  }
}
