package io.scheduleddb.client;

import io.scheduleddb.client.json.JsonReader;
import io.scheduleddb.client.json.JsonWriter;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Converts between the application's objects and parsed JSON, by means of a codec. */
final class Payloads {
  private static final int MAX_WARNINGS = 100;

  /** The pairs of a declared type and a value's class that have had their warning. */
  private static final Set<List<Type>> WARNED = ConcurrentHashMap.newKeySet();

  private Payloads() {}

  /** Returns a copy of the value that consists of maps, lists and scalars. */
  static @Nullable Object encode(@Nullable Object value, PayloadCodec codec) {
    return encode(value, null, codec);
  }

  /** Like {@link #encode(Object, PayloadCodec)}, with the value's declared type if it has one. */
  static @Nullable Object encode(@Nullable Object value, @Nullable Type type, PayloadCodec codec) {
    if (value == null) {
      return null;
    }
    if (value instanceof JsonObject json) {
      return json.asMap();
    }
    try {
      return JsonReader.read(type == null ? codec.toJson(value) : codec.toJson(value, type));
    } catch (IllegalArgumentException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalArgumentException(
          "cannot convert a " + value.getClass().getName() + " to JSON: " + e.getMessage(), e);
    }
  }

  /**
   * Converts the payload or result of a task, and warns once if its type can't read it back. It is
   * stored anyway, because its reader may have another codec or language.
   */
  static @Nullable Object encodeChecked(Object value, Type type, PayloadCodec codec) {
    Object json = encode(value, type, codec);
    List<Type> types = List.of(type, value.getClass());
    if (WARNED.size() < MAX_WARNINGS && !WARNED.contains(types)) {
      String problem = readingProblem(value, json, type, codec);
      if (problem != null && WARNED.add(types)) {
        BackgroundLog.warnCaller(
            "A task's payload or result of the type %s can't be read back: %s"
                .formatted(type.getTypeName(), problem));
      }
    }
    return json;
  }

  private static @Nullable String readingProblem(
      Object value, @Nullable Object json, Type type, PayloadCodec codec) {
    try {
      Object copy = decode(json, type, codec);
      boolean isSuperclass =
          copy != null
              && copy.getClass() != value.getClass()
              && copy.getClass().isInstance(value)
              && !(value instanceof Map<?, ?> || value instanceof Iterable<?>);
      return isSuperclass
          ? "the reader gets none of the fields of its subclass " + value.getClass().getName()
          : null;
    } catch (IllegalArgumentException e) {
      return e.getMessage();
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
