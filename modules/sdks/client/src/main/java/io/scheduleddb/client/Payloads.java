package io.scheduleddb.client;

import io.scheduleddb.client.json.JsonReader;
import io.scheduleddb.client.json.JsonWriter;
import java.lang.reflect.Type;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts between the application's objects and parsed JSON, by means of a codec. */
final class Payloads {
  private Payloads() {}

  /** Returns a copy of the value that consists of maps, lists and scalars. */
  static @Nullable Object encode(@Nullable Object value, PayloadCodec codec) {
    if (value == null) {
      return null;
    }
    if (value instanceof JsonObject json) {
      return json.asMap();
    }
    try {
      return JsonReader.read(codec.toJson(value));
    } catch (IllegalArgumentException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalArgumentException(
          "cannot convert a " + value.getClass().getName() + " to JSON: " + e.getMessage(), e);
    }
  }

  /** Converts parsed JSON to the type that the caller asked for. */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  static <T> @Nullable T decode(@Nullable Object json, Type type, PayloadCodec codec) {
    if (json == null) {
      return null;
    }
    if (type == JsonObject.class && json instanceof Map<?, ?> fields) {
      return (T) JsonObject.of(fields);
    }
    try {
      return (T) codec.fromJson(JsonWriter.write(json), type);
    } catch (Exception e) {
      throw new IllegalArgumentException(
          "cannot convert the JSON value to " + type.getTypeName() + ": " + e.getMessage(), e);
    }
  }
}
