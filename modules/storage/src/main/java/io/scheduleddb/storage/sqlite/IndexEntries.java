package io.scheduleddb.storage.sqlite;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Hashes and compares index entries. Each value of an entry is a `Long`, `String`, `byte[]` or
/// null.
final class IndexEntries {
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private IndexEntries() {}

  /// Returns a 64-bit hash of the values at `positions`. The sum of these hashes identifies a set
  /// of entries, regardless of their order.
  static long hash(@Nullable Object[] values, int[] positions) {
    long hash = 1;
    for (int position : positions) {
      Object value = values[position];
      hash = mix(hash, rank(value));
      if (value instanceof Long number) {
        hash = mix(hash, number);
      } else if (value != null) {
        for (byte each : bytes(value)) {
          hash = mix(hash, each);
        }
      }
    }
    return mix(hash, positions.length);
  }

  private static long mix(long hash, long value) {
    long product = (hash ^ value) * MULTIPLIER;
    return product ^ (product >>> Integer.SIZE);
  }

  /// Returns whether SQLite sorts `first` before `second`.
  static boolean precedes(@Nullable Object[] first, @Nullable Object[] second) {
    for (int i = 0; i < first.length; i++) {
      int order = compare(first[i], second[i]);
      if (order != 0) {
        return order < 0;
      }
    }
    return false;
  }

  private static int compare(@Nullable Object first, @Nullable Object second) {
    if (first == null || second == null || rank(first) != rank(second)) {
      return rank(first) - rank(second);
    }
    return first instanceof Long number
        ? number.compareTo((Long) second)
        : Arrays.compareUnsigned(bytes(first), bytes(second));
  }

  /// Returns the position of a value's type in SQLite's sort order.
  private static int rank(@Nullable Object value) {
    return value == null ? 0 : value instanceof Long ? 1 : value instanceof String ? 2 : 3;
  }

  /// SQLite sorts text by its UTF-8 bytes, which differs from the order of Java's strings.
  private static byte[] bytes(Object value) {
    return value instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : (byte[]) value;
  }
}
