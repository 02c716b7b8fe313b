package io.scheduleddb.system.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.testkit.releases.UpgradeSteps;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CorrectionsTest {
  private static final UpgradeSteps STEPS =
      UpgradeSteps.from(
          "1.5",
          """
          ## Unreleased

          ### Upgrade steps

          - **Set `overdue_after`.** It fires sooner.
          - **Check your queues.** They are fair.

          ## 1.5
          """);

  @Test
  void onlyTheListedDifferencesAreAllowedAndEachMustOccur() {
    Corrections corrections =
        new Corrections(
            """
            # A comment.
            Upgrade step: Set `overdue_after`
            a 1 .status: 200 -> 201

            Upgrade step: Check your queues
            a 2 .status: 200 -> 409
            ab 1 .status: 200 -> 409
            """,
            STEPS);
    List<String> found = List.of("a 1 .status: 200 -> 201", "a 2 .status: 200 -> 500");
    assertEquals(List.of("a 2 .status: 200 -> 500"), corrections.unlisted(found));
    assertEquals(List.of("a 2 .status: 200 -> 409"), corrections.outdated("a", found));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Upgrade step:", "Upgrade step: Repeat dry runs"})
  void aDifferenceNeedsAnUpgradeStepInTheChangelog(String heading) {
    assertThrows(
        IllegalArgumentException.class,
        () -> new Corrections(heading + "\na 1 .status: 200 -> 201", STEPS));
  }
}
