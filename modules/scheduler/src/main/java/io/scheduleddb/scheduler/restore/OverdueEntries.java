package io.scheduleddb.scheduler.restore;

import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.JobStore.DueJob;
import io.scheduleddb.scheduler.config.Slots;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/// The entries that start by `until`, followed by those that have no start time.
record OverdueEntries(JobStore.Reader reader, Slots slots, Instant until) {
  private static final int PAGE = 256;
  private static final long PAGE_BYTES = 4 << 20;

  /// Reads one page at a time. The action may change the store.
  void forEachPage(Consumer<List<DueJob>> action) {
    scan(Long.MIN_VALUE, until, action);
    scan(slots.of(Untimed.QUEUED.encoded()), Untimed.HELD.encoded(), action);
  }

  private void scan(long firstSlot, Instant last, Consumer<List<DueJob>> action) {
    List<DueJob> page = page(new SlotEntry(firstSlot, Instant.EPOCH, 0, Instant.EPOCH, 1), last);
    while (!page.isEmpty()) {
      action.accept(page);
      page = page(page.getLast().entry(), last);
    }
  }

  private List<DueJob> page(SlotEntry after, Instant last) {
    return reader.upcomingEntries(after, PAGE, PAGE_BYTES).stream()
        .takeWhile(due -> !due.entry().at().isAfter(last))
        .toList();
  }
}
