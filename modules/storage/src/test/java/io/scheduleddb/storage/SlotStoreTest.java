package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static io.scheduleddb.storage.StoreSamples.entry;
import static io.scheduleddb.storage.StoreSamples.hourly;
import static io.scheduleddb.storage.StoreSamples.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.store.JobStore.DueJob;
import io.scheduleddb.api.store.JobStore.SlotLoad;
import io.scheduleddb.api.store.OpenExecutions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// The store contract for pending attempts and slot grants.
class SlotStoreTest extends StoreContract {
  @Test
  void entriesAreFoundByExecutionAndByJob() {
    SlotEntry first = entry(6, 60, 1, 60, 2);
    SlotEntry second = entry(5, 50, 1, 120, 1);
    insert(hourly(1), once(2));
    write(writer -> {
      writer.put(second);
      writer.put(first);
      writer.put(entry(6, 2));
      assertEquals(first, writer.entry(1, at(60)));
      assertNull(writer.entry(1, at(61)));
      assertEquals(List.of(first, second), writer.entries(1), "oldest due first");
      assertTrue(writer.hasEntries(5));
      assertFalse(writer.hasEntries(7));
    });
    assertEquals(List.of(first, second), store.reader().entries(1));
    assertTrue(store.reader().hasOpenExecutionBefore(1, at(61)));
    assertFalse(store.reader().hasOpenExecutionBefore(1, at(60)));
  }

  @Test
  void openExecutionsAreFilteredByTimeStateAndOrigin() {
    insert(once(1));
    List<SlotEntry> all = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      all.add(entry(6, 60 + i, 1, i, 1));
    }
    for (Untimed state : List.of(Untimed.QUEUED, Untimed.PARKED, Untimed.LEASED)) {
      all.add(new SlotEntry(99, state.encoded(), 1, at(all.size()), 1));
    }
    all.set(
        0, all.getFirst().with(new SlotEntry.Cause(SlotEntry.Origin.BACKFILLED, null, 0, null)));
    write(writer -> all.forEach(writer::put));

    OpenExecutions open = OpenExecutions.of(store.reader(), 1);
    assertEquals(all, open.stream().toList());
    assertEquals(all.get(1), open.regular().first());
    assertEquals(all.subList(3, 19), open.after(at(2)).before(at(19)).stream().toList());
    assertEquals(all.subList(0, 21), open.timedOr(Untimed.QUEUED).stream().toList());
    assertEquals(all.subList(18, 20), open.startingAfter(at(77)).stream().toList());
    assertEquals(all.subList(21, 23), open.in(Untimed.PARKED, Untimed.LEASED).stream().toList());
    assertEquals(all.get(5), open.at(at(5)).first());
    assertTrue(open.before(at(5)).at(at(5)).isEmpty());
    assertTrue(OpenExecutions.of(store.reader(), 2).isEmpty());
  }

  @Test
  void anEntryIsRemovedOnce() {
    insert(once(1));
    write(writer -> {
      writer.put(entry(6, 1));
      assertFalse(writer.remove(entry(6, 60, 1, 60, 2)), "another attempt");
      assertTrue(writer.remove(entry(6, 1)));
      assertFalse(writer.remove(entry(6, 1)));
    });
  }

  @Test
  void dueEntriesComeInOrderAndInPages() {
    List<SlotEntry> expected =
        List.of(
            entry(6, 60, 1, 60, 1),
            entry(6, 60, 2, 50, 1),
            entry(6, 60, 2, 55, 1),
            entry(6, 61, 1, 40, 1));
    insert(hourly(1), hourly(2));
    write(writer -> {
      expected.reversed().forEach(writer::put);
      writer.put(entry(7, 70, 1, 70, 1));
      writer.put(entry(5, 50, 1, 30, 1));
    });
    List<SlotEntry> seen = new ArrayList<>();
    SlotEntry after = null;
    for (int page = 0; page < 4; page++) {
      List<DueJob> due = store.reader().due(6, after, 1, 1000);
      after = due.getFirst().entry();
      assertEquals(after.job(), due.getFirst().job().number());
      seen.add(after);
    }
    assertEquals(expected, seen);
    assertTrue(store.reader().due(6, after, 10, 1000).isEmpty());
    assertEquals(4, store.reader().due(6, null, 10, 1000).size());
  }

  @Test
  void aDuePageRespectsItsByteLimitButHasAtLeastOneEntry() {
    int payload = 10_000;
    write(writer -> {
      for (int number = 1; number <= 3; number++) {
        writer.insert(StoreSamples.carrying(number, "x".repeat(payload)), null);
        writer.put(entry(6, number));
      }
    });
    assertEquals(2, store.reader().due(6, null, 10, 5 * payload / 2).size());
    assertEquals(1, store.reader().due(6, null, 10, 1).size());
  }

  @Test
  void slotsWithEntriesAreListed() {
    insert(hourly(1));
    write(writer -> {
      writer.put(entry(3, 30, 1, 30, 1));
      writer.put(entry(3, 31, 1, 31, 1));
      writer.put(entry(5, 50, 1, 50, 1));
      writer.put(entry(9, 90, 1, 90, 1));
    });
    assertEquals(List.of(new SlotLoad(3, 2), new SlotLoad(5, 1)), store.reader().slots(3, 8, 10));
    assertEquals(List.of(new SlotLoad(3, 2)), store.reader().slots(0, 100, 1));
    assertEquals(3, store.reader().entries(3, 8, 10));
    assertEquals(2, store.reader().entries(Long.MIN_VALUE, 4, 10));
    assertEquals(3, store.reader().entries(0, 100, 3));
    assertEquals(0, store.reader().entries(10, 100, 3));
  }

  @Test
  void redeliveriesYieldToOtherExecutions() {
    insert(hourly(1));
    SlotEntry.Cause cause = new SlotEntry.Cause(SlotEntry.Origin.BACKFILLED, null, 0, null);
    write(writer -> writer.put(new SlotEntry(6, at(60), 1, at(10), 1, cause)));
    assertFalse(store.reader().hasOpenExecutionBefore(1, at(60)));
    assertFalse(store.reader().hasPrecedence(1, at(10), at(60)), "not for itself");
    assertTrue(store.reader().hasPrecedence(1, at(20), at(60)), "for an earlier one");
    write(writer -> writer.put(new SlotEntry(6, at(61), 1, at(61), 1)));
    assertFalse(store.reader().hasPrecedence(1, at(10), at(60)), "not due yet");
    assertTrue(store.reader().hasPrecedence(1, at(10), at(61)));
    assertTrue(store.reader().hasOpenExecutionBefore(1, at(62)));
  }

  @Test
  void grantsAreKeptPerSlot() {
    Grant first = new Grant(5, 1, List.of("a", "b"), 10, null, null);
    Grant second = new Grant(5, 2, List.of(), 20, at(5), null);
    Grant other = new Grant(4, 2, List.of("a"), 21, null, null);
    write(writer -> {
      writer.put(first);
      assertEquals(first, writer.grant(5));
      writer.put(second);
      writer.put(other);
      assertNull(writer.grant(6));
    });
    assertEquals(List.of(other, second), store.reader().grants());
    write(writer -> writer.removeGrant(4));
    assertEquals(List.of(second), store.reader().grants());
  }

  @Test
  void aReleasedGrantIsKeptOnlyIfItIsUncertain() {
    write(writer -> {
      writer.put(new Grant(4, 1, List.of("a"), 10, null, null));
      writer.put(new Grant(5, 2, List.of("a"), 20, at(5), null));
      writer.put(new Grant(6, 2, List.of("a"), 21, null, null));
      writer.relinquishGrants(2);
    });
    assertEquals(
        List.of(
            new Grant(4, 1, List.of("a"), 10, null, null),
            new Grant(5, 2, List.of(), 20, at(5), null)),
        store.reader().grants());
  }

  @Test
  void aClaimKeepsItsFirstFenceAndLastsAsLongAsItsSlotHasAGrant() {
    List<SlotEntry> entries =
        LongStream.of(4, 5, 6).mapToObj(slot -> new SlotEntry(slot, at(5), 1, at(5), 1)).toList();
    write(writer -> {
      writer.put(new Grant(4, 1, List.of("a"), 10, null, at(1)));
      writer.put(new Grant(5, 2, List.of("a"), 20, at(5), at(1)));
      writer.put(new Grant(6, 2, List.of("a"), 21, null, at(1)));
      entries.forEach(entry -> writer.claim(entry, 7));
      entries.forEach(entry -> writer.claim(entry, 8));
      writer.removeGrant(4);
      writer.relinquishGrants(2);
    });
    assertEquals(
        Arrays.asList(null, 7L, null), entries.stream().map(store.reader()::claimFence).toList());
    assertNull(store.reader().claimFence(new SlotEntry(5, at(5), 1, at(5), 2)));
    assertEquals(List.of(new Grant(5, 2, List.of(), 20, at(5), at(1))), store.reader().grants());
  }

  @Test
  void theWriterAndTheReadersFindTheSameEntriesInABacklog() {
    insert(hourly(1));
    Random random = new Random(1);
    List<UnaryOperator<OpenExecutions>> queries =
        List.of(
            OpenExecutions::regular,
            open -> open.timedOr(Untimed.LEASED),
            open -> open.after(at(40)).startingAfter(at(70)),
            open -> open.in(Untimed.PARKED, Untimed.HELD));
    for (int round = 0; round < 20; round++) {
      List<List<SlotEntry>> found = new ArrayList<>();
      write(writer -> {
        for (int i = 0; i < 30; i++) {
          Instant due = at(random.nextInt(150));
          SlotEntry before = writer.entry(1, due);
          if (before != null) {
            writer.remove(before);
          }
          Instant start =
              random.nextInt(3) == 0 ? due : Untimed.values()[random.nextInt(4)].encoded();
          writer.put(new SlotEntry(start.toEpochMilli() / 10_000, start, 1, due, 1));
        }
        queries.forEach(
            query -> found.add(query.apply(OpenExecutions.of(writer, 1)).stream().toList()));
      });
      assertEquals(
          queries.stream()
              .map(query -> query.apply(OpenExecutions.of(store.reader(), 1)).stream().toList())
              .toList(),
          found);
      assertEquals(
          store.reader().entries(1).stream()
              .filter(entry -> entry.state() == Untimed.PARKED || entry.state() == Untimed.HELD)
              .toList(),
          found.getLast());
    }
  }
}
