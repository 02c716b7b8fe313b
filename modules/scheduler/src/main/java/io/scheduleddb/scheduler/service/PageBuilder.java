package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.ResultPage;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Builds a page of a listing. The query must ask for one item more than the page size, which shows
/// whether another page follows. A page that is too large for memory is read in parts.
///
/// @param <T> the item type
/// @param <K> the key type
/// @param key returns the key of an item
/// @param read reads the items for the first few of a non-empty list of keys. It returns those
///   items that still belong in the listing, and the keys that it didn't read
record PageBuilder<T, K>(Function<T, K> key, Function<List<K>, PartialPage<T, K>> read) {
  /// The approximate limit for the first read of a page, in bytes: about 1,000 typical jobs.
  static final long FIRST_READ_BYTES = 512 << 10;

  /// The limit for each further read, in bytes.
  static final long PART_BYTES = 256 << 10;

  /// Returns a builder that reads the remaining items one at a time.
  static <T, K> PageBuilder<T, K> single(Function<T, K> key, Function<K, @Nullable T> read) {
    return new PageBuilder<>(
        key,
        keys -> {
          T item = read.apply(keys.getFirst());
          return new PartialPage<>(
              item == null ? List.of() : List.of(item), keys.subList(1, keys.size()));
        });
  }

  /// Returns a page of at most `limit` items. Its cursor is the key of the last item.
  ResultPage<T, K> page(PartialPage<T, K> found, int limit) {
    boolean more = found.size() > limit;
    if (found.left().isEmpty()) {
      List<T> items = more ? found.items().subList(0, limit) : found.items();
      return new ResultPage<>(items, more ? key.apply(items.getLast()) : null);
    }
    // Drop the extra item that was requested to detect a next page. It is the last unread key.
    List<K> left = found.left().subList(0, found.left().size() - (more ? 1 : 0));
    K last = left.isEmpty() ? key.apply(found.items().getLast()) : left.getLast();
    return new ResultPage<>(items(found.items(), left), false, more ? last : null);
  }

  /// Iterates over `found`, and then reads the items in `left` as they are needed. A slow client
  /// may take minutes to receive a page, and the whole page must not stay in memory for that long.
  Iterator<T> items(List<T> found, List<K> left) {
    return new Parts(new ArrayDeque<>(found), left);
  }

  /// An iterator that keeps no reference to an item after returning it.
  private final class Parts implements Iterator<T> {
    private final Queue<T> found;
    private List<K> left;

    Parts(Queue<T> found, List<K> left) {
      this.found = found;
      this.left = left;
    }

    @Override
    public boolean hasNext() {
      while (found.isEmpty() && !left.isEmpty()) {
        PartialPage<T, K> next = read.apply(left);
        found.addAll(next.items());
        left = next.left();
      }
      return !found.isEmpty();
    }

    @Override
    public T next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return found.remove();
    }
  }
}
