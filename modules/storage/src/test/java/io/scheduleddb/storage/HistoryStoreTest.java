package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static io.scheduleddb.storage.StoreSamples.attempt;
import static io.scheduleddb.storage.StoreSamples.hourly;
import static io.scheduleddb.storage.StoreSamples.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The store contract for attempts and outcomes.
class HistoryStoreTest extends StoreContract {
  @Test
  void anExecutionGetsOneOutcome() {
    insert(once(1));
    write(writer -> {
      assertNull(writer.outcome(1, at(60)));
      assertTrue(writer.record(1, at(60), Outcome.MISSED, at(99), "outage"));
      assertEquals(Outcome.MISSED, writer.outcome(1, at(60)));
      assertFalse(writer.record(1, at(60), Outcome.COMPLETED, at(100), null));
    });
    assertEquals(Outcome.MISSED, store.reader().outcome(1, at(60)));
    assertNull(store.reader().outcome(1, at(61)));
    assertEquals(
        List.of(
            new Execution(
                at(60), Outcome.MISSED, at(99), "outage", List.of(), SlotEntry.Origin.SCHEDULED)),
        store.reader().executions(1, null, 10));
  }

  @Test
  void theHistoryShowsOpenExecutionsAndEveryAttempt() {
    Attempt failed =
        new Attempt(
            1,
            "nöde",
            4,
            Duration.ZERO,
            new Attempt.Result(
                at(60), at(62), 429, null, ErrorType.HTTP_ERROR, "429", Duration.ofSeconds(30)));
    insert(hourly(1), hourly(2));
    write(writer -> {
      writer.record(1, at(60), attempt(2));
      writer.record(1, at(60), failed);
      writer.record(1, at(60), Outcome.COMPLETED, at(63), null);
      writer.record(1, at(120), Outcome.SKIPPED, at(120), "overlap");
      writer.record(1, at(180), attempt(1));
      writer.record(2, at(180), attempt(1));
    });
    Execution open =
        new Execution(at(180), null, null, null, List.of(attempt(1)), SlotEntry.Origin.SCHEDULED);
    Execution skipped =
        new Execution(
            at(120), Outcome.SKIPPED, at(120), "overlap", List.of(), SlotEntry.Origin.SCHEDULED);
    Execution done =
        new Execution(
            at(60),
            Outcome.COMPLETED,
            at(63),
            null,
            List.of(failed, attempt(2)),
            SlotEntry.Origin.SCHEDULED);
    assertEquals(List.of(open, skipped, done), store.reader().executions(1, null, 10));
    assertEquals(List.of(open, skipped), store.reader().executions(1, null, 2));
    assertEquals(List.of(skipped, done), store.reader().executions(1, at(180), 2));
    assertEquals(List.of(failed, attempt(2)), store.reader().attempts(1, at(60)));
    assertEquals(List.of(), store.reader().attempts(1, at(120)));
  }

  @Test
  void anExecutionKeepsItsOrigin() {
    insert(hourly(1));
    SlotEntry.Cause cause =
        new SlotEntry.Cause(SlotEntry.Origin.TRIGGERED, Policies.Overlap.ALLOW, 0, "now");
    SlotEntry asked = new SlotEntry(6, at(61), 1, at(61), 1, cause);
    write(writer -> {
      writer.put(asked);
      writer.record(1, at(61), attempt(1));
    });
    assertEquals(asked, store.write(writer -> writer.entry(1, at(61))));
    assertEquals(asked, store.reader().due(6, null, 9, 1 << 20).getFirst().entry());
    assertEquals(cause.origin(), store.reader().executions(1, null, 9).getFirst().origin());
    write(writer -> {
      assertTrue(writer.remove(asked));
      assertTrue(writer.record(asked, Outcome.COMPLETED, at(62), "now"));
    });
    Execution recorded = store.reader().executions(1, null, 9).getFirst();
    assertEquals(cause.origin(), recorded.origin());
    assertEquals("now", recorded.reason());
  }

  @Test
  @Tag("extended")
  void aLongHistoryIsPurgedInStepsWithoutMissingALateAttempt() {
    insert(StoreSamples.hourly(1));
    write(writer -> {
      for (int second = 1; second <= 200; second++) {
        writer.record(1, at(second), StoreSamples.attempt(1));
        writer.record(1, at(second), Outcome.COMPLETED, at(second), null);
      }
      writer.delete(StoreSamples.hourly(1));
    });
    for (int step = 0; step < 3; step++) {
      write(writer -> assertEquals(50, writer.purge(at(0), at(0), 50).rows()));
    }
    write(writer -> {
      writer.record(1, at(1), StoreSamples.attempt(2));
      assertEquals(51 + 200 + 1, writer.purge(at(0), at(0), 999).rows());
      assertEquals(0, writer.namespaces().usage(NamespaceName.DEFAULT).total());
    });
  }
}
