package io.scheduleddb.api;

import static java.util.stream.Collectors.joining;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Builds a single-line JSON object (RFC 8259). Used for the few objects that are written outside
/// the HTTP API.
public final class JsonText {
  /// RFC 3339 in UTC with milliseconds, the format used throughout the API.
  public static final DateTimeFormatter MILLIS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private static final char REPLACEMENT = '\ufffd';

  private final StringBuilder out = new StringBuilder("{");

  public JsonText() {}

  /// Adds a member, unless `value` is null.
  public JsonText with(String name, @Nullable Object value) {
    if (value == null) {
      return this;
    }
    name(name);
    switch (value) {
      case Number number -> out.append(number);
      case Boolean bool -> out.append(bool.booleanValue());
      case Instant instant -> quote(MILLIS.format(instant), out);
      case JsonText inner -> out.append(inner);
      default -> quote(value.toString(), out);
    }
    return this;
  }

  /// Adds a member whose value is an array of objects.
  public JsonText withArray(String name, List<JsonText> elements) {
    name(name);
    out.append(elements.stream().map(JsonText::toString).collect(joining(",", "[", "]")));
    return this;
  }

  private void name(String name) {
    if (out.length() > 1) {
      out.append(',');
    }
    quote(name, out);
    out.append(':');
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

  /// Appends `text` as a JSON string. Control characters and Unicode line separators are escaped,
  /// so that terminals display them and log readers don't split the line. Unpaired surrogates,
  /// which can't be encoded, are replaced.
  public static void quote(String text, StringBuilder out) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.isHighSurrogate(c)
          && i + 1 < text.length()
          && Character.isLowSurrogate(text.charAt(i + 1))) {
        out.append(c).append(text.charAt(++i));
      } else {
        append(c, out);
      }
    }
    out.append('"');
  }

  private static void append(char c, StringBuilder out) {
    if (c == '"' || c == '\\') {
      out.append('\\').append(c);
    } else if (c == '\n') {
      out.append("\\n");
    } else if (Character.isISOControl(c) || c == '\u2028' || c == '\u2029') {
      out.append("\\u%04x".formatted((int) c));
    } else {
      out.append(Character.isSurrogate(c) ? REPLACEMENT : c);
    }
  }
}
