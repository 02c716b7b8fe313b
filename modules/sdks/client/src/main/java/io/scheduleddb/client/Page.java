package io.scheduleddb.client;

import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * One page of a list.
 *
 * @param <T> the type of the items
 * @param items the items, which may be empty even if more pages follow
 * @param nextCursor the cursor of the next page, or empty on the last page
 * @param json the complete response
 */
public record Page<T>(List<T> items, Optional<String> nextCursor, JsonObject json) {
  static <T> Function<ApiResponse, Page<T>> of(String list, Function<JsonObject, T> item) {
    return response -> {
      JsonObject json = response.json();
      return new Page<>(
          json.objects(list).stream().map(item).toList(), json.string("next_cursor"), json);
    };
  }

  /** Streams the items of all pages, fetching each page when the previous one is exhausted. */
  static <T> Stream<T> stream(Function<@Nullable String, Page<T>> pages) {
    Iterator<T> items =
        new Iterator<>() {
          private @Nullable Page<T> page;
          private Iterator<T> rest = List.<T>of().iterator();

          @Override
          public boolean hasNext() {
            while (!rest.hasNext()) {
              if (page != null && page.nextCursor().isEmpty()) {
                return false;
              }
              page = pages.apply(page == null ? null : page.nextCursor().orElseThrow());
              rest = page.items().iterator();
            }
            return true;
          }

          @Override
          public T next() {
            if (!hasNext()) {
              throw new NoSuchElementException();
            }
            return rest.next();
          }
        };
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(items, Spliterator.ORDERED | Spliterator.NONNULL),
        false);
  }
}
