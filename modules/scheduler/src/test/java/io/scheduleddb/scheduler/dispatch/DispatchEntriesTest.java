package io.scheduleddb.scheduler.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.TestSchedulers;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.CalendarCache;
import io.scheduleddb.scheduler.leader.SlotReader;
import io.scheduleddb.scheduler.search.DeferredSearches;
import io.scheduleddb.testkit.checker.RecordedEvents;
import io.scheduleddb.testkit.simulation.SchedulerFactory.Limits;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Invalid state transitions are logged and repaired, unless that could duplicate a call.
class DispatchEntriesTest {
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
  private static final SlotEntry ENTRY = new SlotEntry(1, NOW, 7, NOW, 1);
  private static final SchedulerOptions OPTIONS =
      TestSchedulers.options(new Limits("n1", Duration.ofSeconds(10), 8, 4, 1_000, 10));

  private final JobStore.Reader reader = new MemoryJobStore(new MemoryJobStore.Files()).reader();
  private final RecordedEvents recorded = new RecordedEvents();
  private final DispatchEntries entries =
      new DispatchEntries(
          OPTIONS,
          new SlotReader(reader),
          new CallLimiter(OPTIONS, new QueueGate(), new NamespaceLimiter(reader.namespaces())),
          new DeferredSearches(reader, new CalendarCache(() -> 0, _ -> null)));

  @AfterEach
  void close() {
    recorded.close();
  }

  @Test
  void tracksAnEntryFromItsDueTimeUntilItIsSettled() {
    entries.take(ENTRY, null);
    assertEquals(ENTRY, entries.next(NOW).entry());
    entries.start(ENTRY);
    entries.settle(ENTRY);
    assertTrue(entries.remove(ENTRY));
    assertFalse(entries.isHeld(ENTRY));
    assertEquals(List.of(), recorded.names());
  }

  @Test
  void removesAnEntryFromTheWrongState() {
    entries.take(ENTRY, null);
    entries.settle(ENTRY);
    assertFalse(entries.isDue(NOW), "it would be judged again");
    Event event = recorded.events("entry-misplaced").getFirst();
    assertEquals(
        Map.of("from", "SCHEDULED", "to", "SETTLING", "job", 7L, "due", NOW), event.fields());
  }

  @Test
  void startsNoCallForAnEntryThatIsBeingSettled() {
    entries.take(ENTRY, null);
    entries.next(NOW);
    entries.settle(ENTRY);
    assertThrows(IllegalStateException.class, () -> entries.start(ENTRY));
  }
}
