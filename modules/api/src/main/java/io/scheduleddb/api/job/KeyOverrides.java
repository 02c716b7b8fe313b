package io.scheduleddb.api.job;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.job.Queue.Rate;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The concurrency keys of a [Queue] that have their own limits.
///
/// @param byKey iterates in the order of the keys, so that every replica encodes the same bytes
public record KeyOverrides(Map<String, Limits> byKey) {
  public static final int MAX_KEYS = 100;
  public static final KeyOverrides NONE = new KeyOverrides(Map.of());

  /// The limits of one key, of which at least one is set.
  ///
  /// @param concurrency replaces [Queue#keyConcurrency]; 0 if it doesn't
  /// @param rate replaces [Queue#keyRate]; null if it doesn't
  public record Limits(int concurrency, @Nullable Rate rate) {
    public Limits {
      Invariant.check(
          concurrency >= (rate == null ? 1 : 0) && concurrency <= Queue.MAX_CONCURRENCY,
          "concurrency of a key",
          concurrency);
    }
  }

  public KeyOverrides {
    Invariant.check(byKey.size() <= MAX_KEYS, "number of key overrides", byKey.size());
    byKey = byKey.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(byKey));
  }

  public boolean isEmpty() {
    return byKey.isEmpty();
  }

  /// Returns the limits of a key, or null if it has those of its queue.
  public @Nullable Limits of(@Nullable String key) {
    return key == null ? null : byKey.get(key);
  }
}
