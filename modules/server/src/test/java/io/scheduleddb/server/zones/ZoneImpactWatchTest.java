package io.scheduleddb.server.zones;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.service.ZoneImpact;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The check of stored jobs after a time zone data update.
class ZoneImpactWatchTest {
  private static final ZoneImpact.Affected OUTDATED =
      new ZoneImpact.Affected(null, "2026a", true, null, null);
  private static final ZoneImpact.Affected UNKNOWN_ZONE =
      new ZoneImpact.Affected(null, "2026a", false, null, null);

  private final Map<Long, ZoneImpact> pages = new HashMap<>();
  private final ZoneImpactWatch watch = new ZoneImpactWatch(() -> true, this::page);

  private ZoneImpact page(long after) {
    if (!pages.containsKey(after)) {
      throw new ProblemException(Problem.of(Problem.Kind.UNAVAILABLE, "there is no leader"));
    }
    return pages.get(after);
  }

  @Test
  void countsAllPagesAndStopsOnceNothingCanBeRescheduled() throws InterruptedException {
    pages.put(0L, new ZoneImpact(List.of(OUTDATED, UNKNOWN_ZONE), 7, true));
    pages.put(7L, new ZoneImpact(List.of(OUTDATED), 9, false));
    assertTrue(watch.check());
    assertEquals(2, watch.affected());

    pages.put(0L, new ZoneImpact(List.of(UNKNOWN_ZONE), 9, false));
    assertFalse(watch.check());
    assertEquals(0, watch.affected());
  }

  @Test
  void anInterruptedCheckIsRepeatedAndKeepsThePreviousCount() throws InterruptedException {
    pages.put(0L, new ZoneImpact(List.of(OUTDATED), 7, false));
    assertTrue(watch.check());
    pages.put(0L, new ZoneImpact(List.of(), 7, true));
    assertTrue(watch.check());
    assertEquals(1, watch.affected());
  }
}
