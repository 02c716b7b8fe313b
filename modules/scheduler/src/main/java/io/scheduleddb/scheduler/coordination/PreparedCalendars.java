package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.schedule.ExcludedTimes;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Prepared calendars by name, bounded in size. Not thread-safe.
///
/// When the cache is full, it evicts the least recently used calendar of the namespace that uses
/// the most memory. A namespace with many large calendars therefore evicts only its own calendars.
final class PreparedCalendars {
  private final long maxBytes;
  private final Map<NamespaceName, Share> shares = new HashMap<>();
  private long bytes;

  private static final class Share {
    private final SequencedMap<String, ExcludedTimes> byName = new LinkedHashMap<>(4, 0.75f, true);
    private long bytes;
  }

  PreparedCalendars(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  @Nullable ExcludedTimes get(String name) {
    Share share = shares.get(NamespaceName.of(name));
    return share == null ? null : share.byName.get(name);
  }

  void put(String name, ExcludedTimes times) {
    remove(name);
    Share share = shares.computeIfAbsent(NamespaceName.of(name), _ -> new Share());
    share.byName.put(name, times);
    share.bytes += times.bytes();
    bytes += times.bytes();
    while (bytes > maxBytes) {
      Share largest = Collections.max(shares.values(), Comparator.comparingLong(it -> it.bytes));
      remove(largest.byName.firstEntry().getKey());
    }
  }

  void remove(String name) {
    NamespaceName namespace = NamespaceName.of(name);
    Share share = shares.get(namespace);
    ExcludedTimes removed = share == null ? null : share.byName.remove(name);
    if (share != null && removed != null) {
      share.bytes -= removed.bytes();
      bytes -= removed.bytes();
      if (share.byName.isEmpty()) {
        shares.remove(namespace);
      }
    }
  }

  void clear() {
    shares.clear();
    bytes = 0;
  }
}
