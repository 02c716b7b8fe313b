package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.SlotEntry;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Entries that wait for another execution of their job to end.
///
/// Each end wakes only the job's first entry, so no entry may wait for one behind it. Entries are
/// ordered oldest first, with two exceptions. Retries come first, because even an older first
/// attempt waits for them. Backfills and redeliveries come last, because they wait for all others.
final class BlockedEntries {
  private static final Comparator<SlotEntry> ORDER =
      Comparator.comparing((SlotEntry entry) -> entry.cause().origin().isRedeliveryOrBackfill())
          .thenComparing(entry -> !isRegularRetry(entry))
          .thenComparing(SlotEntry::due)
          .thenComparing(Comparator.naturalOrder());

  private final Map<Long, TreeSet<SlotEntry>> byJob = new HashMap<>();

  private static boolean isRegularRetry(SlotEntry entry) {
    return !entry.isFirst() && !entry.cause().origin().isRedeliveryOrBackfill();
  }

  void add(SlotEntry entry) {
    byJob.computeIfAbsent(entry.job(), _ -> new TreeSet<>(ORDER)).add(entry);
  }

  /// Forgets the finished entry `over`. Then removes and returns the next waiting entry of the same
  /// job, or null if there is none.
  @Nullable SlotEntry next(SlotEntry over) {
    TreeSet<SlotEntry> waiting = byJob.get(over.job());
    if (waiting == null) {
      return null;
    }
    waiting.remove(over);
    SlotEntry next = waiting.pollFirst();
    if (waiting.isEmpty()) {
      byJob.remove(over.job());
    }
    return next;
  }

  void clear() {
    byJob.clear();
  }
}
