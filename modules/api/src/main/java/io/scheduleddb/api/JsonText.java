package io.scheduleddb.api;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Builds an object in a [JsonBuffer#printable] buffer, for log lines and notifications.
public final class JsonText {
  /// RFC 3339 in UTC with milliseconds, the format used throughout the API.
  public static final DateTimeFormatter MILLIS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final JsonBuffer out = JsonBuffer.printable().open('{');

  public JsonText() {}

  /// Adds a member, unless `value` is null.
  public JsonText with(String name, @Nullable Object value) {
    if (value == null) {
      return this;
    }
    out.escapedName(name);
    switch (value) {
      case Number _, Boolean _, JsonText _ -> out.raw(value.toString());
      case Instant instant -> out.text(MILLIS.format(instant));
      default -> out.text(value.toString());
    }
    return this;
  }

  /// Adds a member whose value is an array of objects.
  public JsonText withArray(String name, List<JsonText> elements) {
    out.escapedName(name).open('[');
    elements.forEach(each -> out.raw(each.toString()));
    out.close(']');
    return this;
  }

  /// Creates an object with the given members.
  public static JsonText of(Map<String, String> members) {
    JsonText object = new JsonText();
    members.forEach(object::with);
    return object;
  }

  /// Returns the complete JSON object.
  @Override
  public String toString() {
    return out + "}";
  }
}
