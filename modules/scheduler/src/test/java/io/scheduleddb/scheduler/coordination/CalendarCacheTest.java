package io.scheduleddb.scheduler.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.WorkMeter;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class CalendarCacheTest {
  private static final LocalDate FIRST = LocalDate.of(2026, 1, 1);
  private static final Instant EXCLUDED = Instant.parse("2027-01-01T00:00:00Z");
  private static final Exclusions LARGE =
      Exclusions.parse(
          FIRST
              .datesUntil(FIRST.plusDays(10_000))
              .map(LocalDate::toString)
              .collect(Collectors.joining(" ", "zone job\ndates ", "")));

  private final List<String> reads = new ArrayList<>();
  private Runnable duringRead = () -> {};
  private final CalendarCache cache = new CalendarCache(() -> 0, this::read);

  private Calendar read(String name) {
    reads.add(name);
    duringRead.run();
    return new Calendar(name, LARGE, null, 1, EXCLUDED, EXCLUDED);
  }

  private void use(String name) {
    assertTrue(cache.excludes(name, "UTC", EXCLUDED));
  }

  @Test
  void allZonesShareOneCopyOfACalendar() {
    use("large");
    long[] steps = {0};
    WorkMeter meter = more -> steps[0] += more;
    for (String zone : ZoneId.getAvailableZoneIds()) {
      if (zone.startsWith("Test/")) {
        continue; // Other tests register such a zone, and may leave it without rules.
      }
      assertTrue(meter.measure(() -> cache.excludes("large", zone, EXCLUDED)));
    }
    assertTrue(steps[0] < 10_000, steps[0] + " steps");
    assertEquals(List.of("large"), reads);
  }

  @Test
  void aNamespaceWithTooManyCalendarsEvictsOnlyItsOwn() {
    use("other/one");
    for (int i = 0; i < 250; i++) {
      use("t/c" + i);
    }
    reads.clear();
    List.of("other/one", "t/c249", "t/c0").forEach(this::use);
    assertEquals(List.of("t/c0"), reads);
  }

  @Test
  void aChangeAffectsOnlyItsOwnCalendar() {
    List.of("a", "b").forEach(this::use);
    long version = cache.version();
    cache.changed(List.of("a"));
    List.of("a", "b").forEach(this::use);
    assertEquals(List.of("a", "b", "a"), reads);
    assertTrue(cache.changedSince(List.of("b", "a"), version));
    assertFalse(cache.changedSince(List.of("b"), version));
  }

  @Test
  void aCalendarThatChangesWhileItIsReadIsNotCached() {
    duringRead = () -> cache.changed(List.of("a"));
    use("a");
    duringRead = () -> {};
    use("a");
    use("a");
    assertEquals(Collections.nCopies(2, "a"), reads);
  }
}
