package io.scheduleddb.api;

import java.util.List;

/// A partially loaded page of a list whose items can be large.
///
/// @param <T> the item type
/// @param <K> the key used to load an item
/// @param items the leading items, which are already loaded
/// @param left the keys of the remaining items, in order
public record PartialPage<T, K>(List<T> items, List<K> left) {
  public PartialPage {
    items = List.copyOf(items);
    left = List.copyOf(left);
  }

  /// Creates a page whose items are all loaded.
  public static <T, K> PartialPage<T, K> complete(List<T> items) {
    return new PartialPage<>(items, List.of());
  }

  /// Returns the number of items, loaded or not.
  public int size() {
    return items.size() + left.size();
  }
}
