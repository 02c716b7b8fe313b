package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.SlotEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Entries that wait to be evaluated again, each at its own time.
final class DelayedEntries {
  private final TreeMap<Instant, List<SlotEntry>> until = new TreeMap<>();

  void add(SlotEntry entry, Instant at) {
    until.computeIfAbsent(at, _ -> new ArrayList<>(1)).add(entry);
  }

  /// Removes and returns the entries whose time has come.
  List<SlotEntry> take(Instant now) {
    List<SlotEntry> due = new ArrayList<>();
    while (!until.isEmpty() && !until.firstKey().isAfter(now)) {
      due.addAll(until.pollFirstEntry().getValue());
    }
    return due;
  }

  /// Returns the earliest time that an entry waits for, or null if there are no entries.
  @Nullable Instant next() {
    return until.isEmpty() ? null : until.firstKey();
  }

  void clear() {
    until.clear();
  }
}
