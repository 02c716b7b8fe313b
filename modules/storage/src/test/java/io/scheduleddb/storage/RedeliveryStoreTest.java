package io.scheduleddb.storage;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;
import static io.scheduleddb.storage.StoreSamples.T0;
import static io.scheduleddb.storage.StoreSamples.at;
import static io.scheduleddb.storage.StoreSamples.attempt;
import static io.scheduleddb.storage.StoreSamples.entry;
import static io.scheduleddb.storage.StoreSamples.hourly;
import static io.scheduleddb.storage.StoreSamples.labelled;
import static io.scheduleddb.storage.StoreSamples.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.ErrorFilter;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The [JobStore] contract for backfills and redeliveries.
class RedeliveryStoreTest extends StoreContract {
  @Test
  void waitingRedeliveriesBlockNothing() {
    insert(hourly(1));
    SlotEntry.Cause cause = new SlotEntry.Cause(SlotEntry.Origin.BACKFILLED, null, 0, null);
    SlotEntry later = new SlotEntry(6, at(60), 1, at(20), 1, cause);
    SlotEntry first = new SlotEntry(9, PARKED.encoded(), 1, at(10), 1, cause);
    SlotEntry second = new SlotEntry(9, PARKED.encoded(), 1, at(15), 1, cause);
    write(writer -> {
      writer.put(entry(6, 1));
      writer.put(second);
      writer.put(first);
      writer.put(later);
      assertEquals(List.of(later), writer.redeliveries().started(1));
      assertEquals(first, writer.redeliveries().waiting(1));
      assertEquals(3, writer.redeliveries().count(1, 9));
      assertEquals(2, writer.redeliveries().count(1, 2));
      assertNull(writer.redeliveries().waiting(2));
    });
    assertFalse(store.reader().hasPrecedence(1, at(20), at(50)));
    assertEquals(
        List.of(at(20), at(15), at(10)),
        store.reader().executions(1, null, 9).stream().map(Execution::due).toList());
  }

  @Test
  void aReopenedExecutionKeepsItsAttemptsAndLosesItsOutcome() {
    insert(hourly(1));
    write(writer -> {
      writer.record(1, at(60), attempt(1));
      writer.record(1, at(60), attempt(2));
      writer.record(1, at(60), Outcome.FAILED, at(61), "why");
      assertEquals(at(61), writer.redeliveries().recordedAt(1, at(60)));
      assertEquals(2, writer.redeliveries().reopen(1, at(60)));
      assertNull(writer.redeliveries().recordedAt(1, at(60)));
      assertEquals(0, writer.redeliveries().reopen(1, at(70)));
    });
    assertNull(store.reader().outcome(1, at(60)));
    assertEquals(2, store.reader().executions(1, null, 9).getFirst().attempts().size());
    write(w -> assertTrue(w.record(1, at(60), Outcome.COMPLETED, at(63), null)));
  }

  private static HistoryEntry.Filter over(
      @Nullable JobId job, Map<String, String> labels, Outcome... outcomes) {
    return new HistoryEntry.Filter(Set.of(outcomes), job, labels, null, null);
  }

  private List<String> settled(HistoryEntry.Filter filter, int limit) {
    List<String> all = new ArrayList<>();
    HistoryEntry.Page page = store.reader().settled(filter, null, limit, Long.MAX_VALUE);
    page.page().items().forEach(it -> all.add(it.job() + "@" + seconds(it.execution())));
    while (page.next() != null) {
      page = store.reader().settled(filter, page.next(), limit, Long.MAX_VALUE);
      page.page().items().forEach(it -> all.add(it.job() + "@" + seconds(it.execution())));
    }
    return all;
  }

  private static long seconds(Execution execution) {
    return Duration.between(T0, execution.due()).toSeconds();
  }

  @Test
  void listsFinishedExecutionsOfAllJobsNewestFirst() {
    Job labelled = labelled(3, Map.of("team", "a"));
    insert(once(1), hourly(2), labelled);
    write(writer -> {
      writer.record(1, at(1), Outcome.FAILED, at(50), null);
      writer.record(2, at(2), Outcome.TIMEOUT, at(50), "late");
      writer.record(2, at(3), Outcome.COMPLETED, at(51), null);
      writer.record(2, at(4), Outcome.MISSED, at(52), null);
      writer.record(3, at(5), Outcome.FAILED, at(40), null);
      writer.record(3, at(6), attempt(1));
      writer.record(3, at(6), Outcome.FAILED, at(60), null);
    });
    JobId two = hourly(2).id();
    for (int limit : new int[] {1, 2, 9}) {
      HistoryEntry.Filter failed = over(null, Map.of(), Outcome.FAILED, Outcome.TIMEOUT);
      assertEquals(List.of("3@6", "2@2", "1@1", "3@5"), settled(failed, limit));
      HistoryEntry.Filter all = over(two, Map.of(), Outcome.values());
      assertEquals(List.of("2@4", "2@3", "2@2"), settled(all, limit));
      HistoryEntry.Filter missed = over(two, Map.of(), Outcome.MISSED);
      assertEquals(List.of("2@4"), settled(missed, limit));
      HistoryEntry.Filter label = over(null, labelled.spec().labels(), Outcome.FAILED);
      assertEquals(List.of("3@6", "3@5"), settled(label, limit));
    }
    HistoryEntry.Filter span =
        new HistoryEntry.Filter(Set.of(Outcome.FAILED), null, Map.of(), at(50), at(60));
    assertEquals(List.of("1@1"), settled(span, 9));
    assertEquals(List.of(), settled(over(new JobId("none"), Map.of(), Outcome.FAILED), 9));
    Set<JobId> jobs = Set.of(two, labelled.id(), new JobId("none"));
    HistoryEntry.Filter some =
        new HistoryEntry.Filter(
            Set.of(Outcome.FAILED, Outcome.TIMEOUT),
            jobs,
            Map.of(),
            Set.of(),
            null,
            null,
            null,
            ErrorFilter.ANY);
    assertEquals(List.of("3@6", "2@2", "3@5"), settled(some, 2));
    HistoryEntry newest =
        store
            .reader()
            .settled(over(null, Map.of(), Outcome.FAILED), null, 1, Long.MAX_VALUE)
            .page()
            .items()
            .getFirst();
    assertEquals(labelled.id(), newest.id());
    assertEquals(1, newest.execution().attempts().size());
    write(writer -> writer.delete(labelled));
    assertEquals(List.of("1@1"), settled(over(null, Map.of(), Outcome.FAILED), 1));
  }
}
