package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.SlotEntry;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Entries that wait for an earlier execution of their job to end. Entries are ordered oldest
/// first, except that backfills and redeliveries come last, because they wait for all other
/// executions.
final class BlockedEntries {
  private static final Comparator<SlotEntry> ORDER =
      Comparator.comparing((SlotEntry entry) -> entry.cause().origin().isRedeliveryOrBackfill())
          .thenComparing(SlotEntry::due)
          .thenComparing(Comparator.naturalOrder());

  private final Map<Long, TreeSet<SlotEntry>> byJob = new HashMap<>();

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
