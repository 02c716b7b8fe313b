package io.scheduleddb.storage.sqlite;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Caches committed settings; see [Session#noteSettingsChange]. They are read for every request or
/// call and rarely change. A query would cost far more than the lookup, because each commit empties
/// the readers' page caches.
///
/// The writer suspends the cache before it commits a change to one of these tables, and resumes it
/// with a new map afterward. A reader stores a result only in the map that it saw before its query,
/// so an outdated result can reach only a map that is no longer used. Thread-safe.
public final class SettingsCache {
  /// The cache is emptied when it reaches this size, which limits it to a few megabytes.
  private static final int MAX_ENTRIES = 256;

  private volatile @Nullable Map<Key, Optional<?>> entries = new ConcurrentHashMap<>();

  private record Key(Class<?> type, String name) {}

  /// Returns the setting with this name, or null if there is none. Runs `query` on a miss.
  public <T> @Nullable T get(Class<T> type, String name, Supplier<@Nullable T> query) {
    Map<Key, Optional<?>> current = entries;
    if (current == null) {
      return query.get();
    }
    Key key = new Key(type, name);
    Optional<?> found = current.get(key);
    if (found == null) {
      found = Optional.ofNullable(query.get());
      if (current.size() >= MAX_ENTRIES) {
        current.clear();
      }
      current.put(key, found);
    }
    return type.cast(found.orElse(null));
  }

  /// Runs a commit that changes settings.
  public <T> T replacedBy(Supplier<T> commit) {
    entries = null;
    try {
      return commit.get();
    } finally {
      entries = new ConcurrentHashMap<>();
    }
  }
}
