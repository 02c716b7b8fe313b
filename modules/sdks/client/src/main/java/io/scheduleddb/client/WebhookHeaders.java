package io.scheduleddb.client;

import io.scheduleddb.client.signature.SignatureCheck;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Provides uniform access to request headers, which each web framework exposes differently. */
final class WebhookHeaders {
  private final Function<String, @Nullable String> find;

  WebhookHeaders(Function<String, @Nullable String> find) {
    this.find = find;
  }

  /** Wraps a map from case-insensitive names to values or lists of values. */
  static WebhookHeaders of(Map<String, ?> headers) {
    return new WebhookHeaders(wanted -> {
      for (Map.Entry<String, ?> header : headers.entrySet()) {
        if (wanted.equalsIgnoreCase(header.getKey())) {
          return first(header.getValue());
        }
      }
      return null;
    });
  }

  private static @Nullable String first(@Nullable Object value) {
    if (value instanceof Iterable<?> values) {
      Iterator<?> each = values.iterator();
      return each.hasNext() ? String.valueOf(each.next()) : null;
    }
    return value == null ? null : value.toString();
  }

  @Nullable String find(String name) {
    return find.apply(name);
  }

  String get(String name) {
    String value = find.apply(name);
    if (value == null) {
      throw new WebhookException(SignatureCheck.missingHeader(name));
    }
    return value;
  }
}
