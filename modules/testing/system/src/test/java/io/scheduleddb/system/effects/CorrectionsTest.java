package io.scheduleddb.system.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CorrectionsTest {
  private static final String UPGRADING =
      """
      ## Upgrading from 1.10

      | If you use | Change and action |
      |---|---|
      | Queues | They are fair |

      ## Upgrading from 1.4

      ### Jobs

      | If you use | Change and action |
      |---|---|
      | `overdue_after` | It fires sooner |

      ## Upgrading from 1.3

      | If you use | Change and action |
      |---|---|
      | Dry runs | They fail |
      """;

  @Test
  void onlyTheListedDifferencesAreAllowedAndEachMustOccur() {
    Corrections corrections =
        new Corrections(
            "1.4",
            """
            # A comment.
            Corrects: `overdue_after`
            a 1 .status: 200 -> 201

            Corrects: Queues
            a 2 .status: 200 -> 409
            ab 1 .status: 200 -> 409
            """,
            UPGRADING);
    List<String> found = List.of("a 1 .status: 200 -> 201", "a 2 .status: 200 -> 500");
    assertEquals(List.of("a 2 .status: 200 -> 500"), corrections.unlisted(found));
    assertEquals(List.of("a 2 .status: 200 -> 409"), corrections.outdated("a", found));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Corrects: Dry runs", "Corrects: If you use", "Corrects: overdue"})
  void aDifferenceNeedsAnEntryForUpgradesFromItsRelease(String heading) {
    assertThrows(
        IllegalArgumentException.class,
        () -> new Corrections("1.4", heading + "\na 1 .status: 200 -> 201", UPGRADING));
  }
}
