package io.scheduleddb.sdk.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.testkit.releases.UpgradeSteps;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioTest {
  private static final UpgradeSteps STEPS =
      UpgradeSteps.from("1.5", "## Unreleased\n### Upgrade steps\n- **Replace races.**\n## 1.5\n");

  @Test
  void aDifferenceAppliesOnlyToItsLibraries() {
    Scenario scenario = withDifference("upgrade_step: Replace races");
    assertEquals(List.of("cancel"), scenario.expectedEffects(rolloutTo("current")));
    assertEquals(List.of("ship"), scenario.expectedEffects(rolloutTo("1.5")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"language: [java]", "upgrade_step: Replace joins"})
  void aDifferenceNeedsAnUpgradeStepInTheChangelog(String field) {
    assertThrows(IllegalArgumentException.class, () -> withDifference(field));
  }

  private static Scenario withDifference(String field) {
    String yaml =
        "- {name: a, effects: [ship], except: [{last: [current], effects: [cancel], %s}]}"
            .formatted(field);
    return Scenario.parse(yaml, STEPS).getFirst();
  }

  private static Rollout rolloutTo(String library) {
    return new Rollout(
        new Program("java", "1.5", "1.5", List.of()),
        new Program("java", "1.5", library, List.of()));
  }
}
