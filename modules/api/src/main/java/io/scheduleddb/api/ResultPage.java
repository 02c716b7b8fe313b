package io.scheduleddb.api;

import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One page of a list response.
///
/// A page can amount to hundreds of megabytes, in which case its items are loaded lazily. The set
/// of items is fixed when the page is opened, but each item reflects its state at the time it is
/// loaded, and is omitted if it no longer belongs in the list.
///
/// @param <T> the item type
/// @param <K> the cursor type
/// @param items the items in order, which one thread may iterate once. The iterator throws if an
///   item fails to load
/// @param read whether all items are already in memory
/// @param next the cursor after which the list continues; null on the last page
public record ResultPage<T, K>(Iterator<T> items, boolean read, @Nullable K next) {
  /// Creates a page whose items are all in memory.
  public ResultPage(List<T> items, @Nullable K next) {
    this(items.iterator(), true, next);
  }
}
