package io.scheduleddb.testkit.store;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A reversible change to one key of a map.
record MapChange<K, V>(Map<K, V> map, K key, @Nullable V before, @Nullable V after) {

  /// Puts a value, or removes the key if `after` is null, and returns the change.
  static <K, V> MapChange<K, V> make(Map<K, V> map, K key, @Nullable V after) {
    return new MapChange<>(map, key, after == null ? map.remove(key) : map.put(key, after), after);
  }

  void undo() {
    set(before);
  }

  void redo() {
    set(after);
  }

  private void set(@Nullable V value) {
    if (value == null) {
      map.remove(key);
    } else {
      map.put(key, value);
    }
  }
}
