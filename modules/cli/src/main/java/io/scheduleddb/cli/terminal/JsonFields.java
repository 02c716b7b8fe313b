package io.scheduleddb.cli.terminal;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads response fields. A missing field yields an empty value.
public final class JsonFields {
  private JsonFields() {}

  /// Returns a field as text, or an empty string if it is missing.
  public static String text(JsonObject object, String name) {
    return text(object.get(name));
  }

  public static String text(@Nullable JsonValue value) {
    return switch (value) {
      case null -> "";
      case JsonString text -> text.getString();
      default -> isNull(value) ? "" : value.toString();
    };
  }

  /// Returns whether a value is JSON `null`.
  public static boolean isNull(JsonValue value) {
    return value.getValueType() == JsonValue.ValueType.NULL;
  }

  public static long number(JsonObject object, String name) {
    return object.get(name) instanceof JsonNumber number ? number.longValue() : 0;
  }

  public static boolean isTrue(JsonObject object, String name) {
    return JsonValue.TRUE.equals(object.get(name));
  }

  public static JsonObject object(JsonObject object, String name) {
    return object.get(name) instanceof JsonObject inner ? inner : JsonValue.EMPTY_JSON_OBJECT;
  }

  /// Returns the objects in an array field.
  public static List<JsonObject> objects(JsonObject object, String name) {
    return object.get(name) instanceof JsonArray array
        ? array.stream().filter(JsonObject.class::isInstance).map(JsonObject.class::cast).toList()
        : List.of();
  }

  /// Returns the elements of an array field, comma-separated.
  public static String list(JsonObject object, String name) {
    return object.get(name) instanceof JsonArray array
        ? array.stream().map(JsonFields::text).collect(Collectors.joining(","))
        : "";
  }

  /// Returns the entries of an object field as comma-separated `key=value` pairs.
  public static String pairs(JsonObject object, String name) {
    return object(object, name).entrySet().stream()
        .map(each -> each.getKey() + "=" + text(each.getValue()))
        .collect(Collectors.joining(","));
  }

  /// Returns a field as an instant, or null if it is missing or invalid.
  public static @Nullable Instant instant(JsonObject object, String name) {
    String text = text(object, name);
    try {
      return text.isEmpty() ? null : Instant.parse(text);
    } catch (DateTimeParseException e) {
      return null;
    }
  }
}
