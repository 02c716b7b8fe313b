package io.scheduleddb.scheduler.replay.state;

import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Builds a row of tab-separated `name=value` pairs. It omits null, zero and false, so a new field
/// doesn't change the rows of logs that don't use it. Times are in milliseconds.
final class Fields {
  private final StringBuilder text = new StringBuilder();

  Fields add(String name, @Nullable String value) {
    if (value != null) {
      text.append(text.isEmpty() ? "" : "\t").append(name).append('=').append(escape(value));
    }
    return this;
  }

  Fields add(String name, long value) {
    return value == 0 ? this : add(name, Long.toString(value));
  }

  Fields add(String name, boolean value) {
    return value ? add(name, "true") : this;
  }

  Fields add(String name, @Nullable Instant value) {
    return value == null ? this : add(name, Long.toString(value.toEpochMilli()));
  }

  Fields add(String name, @Nullable Duration value) {
    return value == null ? this : add(name, Long.toString(value.toMillis()));
  }

  Fields add(String name, byte[] value) {
    return add(name, HexFormat.of().formatHex(value));
  }

  <T> Fields add(String name, @Nullable T value, Function<T, String> toText) {
    return value == null ? this : add(name, toText.apply(value));
  }

  <T> Fields addAll(String name, List<T> values, Function<T, String> toText) {
    return values.isEmpty()
        ? this
        : add(name, values.stream().map(toText).collect(Collectors.joining(",")));
  }

  String text() {
    return text.toString();
  }

  static String escape(String value) {
    return value
        .replace("\\", "\\\\")
        .replace("\t", "\\t")
        .replace("\n", "\\n")
        .replace("\r", "\\r");
  }
}
