package io.scheduleddb.web.endpoint.common;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Builds the response for one page of a list: an object with an array of items.
///
/// @param <T> the item type
/// @param <K> the type of a position in the list
/// @param before writes the fields before the items, including the array's name
/// @param item writes one item
/// @param cursor encodes a position as a cursor
/// @param after writes the fields between the items and the cursor
public record ListResponse<T, K>(
    Consumer<JsonBuffer> before,
    BiConsumer<T, JsonBuffer> item,
    Function<K, String> cursor,
    Consumer<JsonBuffer> after) {

  public static final int DEFAULT_LIMIT = 100;
  public static final int MAX_LIMIT = 1000;

  public ListResponse(
      Consumer<JsonBuffer> before, BiConsumer<T, JsonBuffer> item, Function<K, String> cursor) {
    this(before, item, cursor, _ -> {});
  }

  /// Builds the response for a list that is paginated by name.
  public static <T> ApiResponse named(
      ApiRequest exchange,
      String member,
      Page<T> page,
      BiConsumer<T, JsonBuffer> item,
      Function<T, String> name) {
    String next = page.more() ? name.apply(page.items().getLast()) : null;
    return new ListResponse<T, String>(out -> out.name(member), item, Cursor::of)
        .respond(exchange, new ResultPage<>(page.items(), next));
  }

  /// Builds the response, with a `Link` to the next page if there is one.
  public ApiResponse respond(ApiRequest exchange, ResultPage<T, K> page) {
    String next = page.next() == null ? null : cursor.apply(page.next());
    Consumer<JsonBuffer> body = out -> write(page, next, out);
    // Read the first item now, while a failure can still become an error response.
    var _ = page.items().hasNext();
    ApiResponse response = page.read() ? ApiResponse.ok(written(body)) : ApiResponse.streamed(body);
    return next == null ? response : response.with(link(exchange, next));
  }

  private static JsonBuffer written(Consumer<JsonBuffer> body) {
    JsonBuffer out = new JsonBuffer();
    body.accept(out);
    return out;
  }

  private void write(ResultPage<T, K> page, @Nullable String next, JsonBuffer out) {
    before.accept(out.open('{'));
    out.open('[');
    page.items().forEachRemaining(each -> item.accept(each, out));
    after.accept(out.close(']'));
    out.maybeText("next_cursor", next);
    out.close('}');
  }

  /// Returns a `Link` header that repeats the request with the next cursor.
  public static Header link(ApiRequest exchange, String cursor) {
    StringBuilder url = new StringBuilder(exchange.path()).append('?');
    for (String name : exchange.query().names()) {
      if (!name.equals("cursor")) {
        exchange
            .query()
            .all(name)
            .forEach(v -> url.append(name).append('=').append(encoded(v)).append('&'));
      }
    }
    url.append("cursor=").append(cursor);
    return HeaderValues.create(HeaderNames.LINK, "<" + url + ">; rel=\"next\"");
  }

  private static String encoded(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8);
  }
}
