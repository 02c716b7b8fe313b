package io.scheduleddb.testkit.model;

import static io.scheduleddb.testkit.simulation.Exemption.JOB_CANCELLED;
import static io.scheduleddb.testkit.simulation.Exemption.JOB_PAUSED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.simulation.ExemptionCounts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExemptionsTest {
  private static final Instant FIRST = Instant.parse("2026-06-01T12:00:00Z");
  private static final Instant SECOND = FIRST.plusSeconds(1);

  private final Exemptions exemptions = new Exemptions();

  @BeforeEach
  void exemptFirstExecution() {
    exemptions.grant(JOB_PAUSED, _ -> true);
    exemptions.observe(Set.of(FIRST), List.of());
  }

  @Test
  void coversTheOutcomeButNoLaterExecution() {
    exemptions.observe(Set.of(SECOND), List.of(FIRST));
    assertTrue(exemptions.covers(FIRST, JOB_PAUSED));
    assertFalse(exemptions.covers(SECOND, JOB_PAUSED));
  }

  @Test
  void doesNotCoverARedelivery() {
    exemptions.observe(Set.of(), List.of(FIRST));
    exemptions.observe(Set.of(FIRST), List.of());
    assertFalse(exemptions.covers(FIRST, JOB_PAUSED));
  }

  @Test
  void aRevokedExemptionEndsButStillCounts() {
    exemptions.revoke(JOB_PAUSED);
    assertFalse(exemptions.covers(FIRST, JOB_PAUSED));
    assertEquals(1, exemptions.count(FIRST, _ -> true).exempt());
  }

  @Test
  void anExecutionWithTwoExemptionsCountsOnceInTheTotal() {
    exemptions.grant(JOB_CANCELLED, FIRST::equals);
    exemptions.observe(Set.of(SECOND), List.of(FIRST));
    assertEquals(
        new ExemptionCounts(2, 1, Map.of(JOB_PAUSED, 1L, JOB_CANCELLED, 1L)),
        exemptions.count(SECOND, _ -> true));
  }

  @Test
  void executionsOfTheQuietPeriodCountOnlyIfExempt() {
    exemptions.observe(Set.of(SECOND), List.of(FIRST));
    assertEquals(100, exemptions.count(FIRST.minusSeconds(1), _ -> true).exemptPercent());
  }
}
