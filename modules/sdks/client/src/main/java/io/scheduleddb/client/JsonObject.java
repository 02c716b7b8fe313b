package io.scheduleddb.client;

import io.scheduleddb.client.json.JsonReader;
import io.scheduleddb.client.json.JsonWriter;
import io.scheduleddb.client.json.OversizedNumber;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An immutable JSON object. It holds every field that the server sent, including those that have no
 * accessor in this release of the client.
 *
 * <p>The typed getters treat a missing field and a {@code null} field alike; use {@link #asMap()}
 * to distinguish them. They throw {@link IllegalStateException} if a field has a different type.
 */
public final class JsonObject {
  private final Map<String, @Nullable Object> fields;

  private JsonObject(Map<String, @Nullable Object> fields) {
    this.fields = fields;
  }

  /**
   * Parses a JSON object.
   *
   * @throws IllegalArgumentException if the text is not a JSON object
   */
  public static JsonObject parse(String json) {
    if (JsonReader.read(json) instanceof Map<?, ?> fields) {
      return of(fields);
    }
    throw new IllegalArgumentException("expected a JSON object");
  }

  // Wraps a map from {@link JsonReader}, whose keys are always strings.
  @SuppressWarnings("unchecked")
  static JsonObject of(Map<?, ?> fields) {
    return new JsonObject((Map<String, @Nullable Object>) fields);
  }

  /**
   * Returns the fields in their original order. Values are maps, lists, strings, numbers ({@link
   * Long}, {@link java.math.BigInteger} or {@link BigDecimal}), booleans and null.
   */
  public Map<String, @Nullable Object> asMap() {
    return fields;
  }

  /** Returns a field as in {@link #asMap()}, or null if it is missing. */
  public @Nullable Object value(String name) {
    return fields.get(name);
  }

  /** Returns a string field. */
  public Optional<String> string(String name) {
    return field(name, String.class);
  }

  /** Returns an integer field. */
  public Optional<Long> integer(String name) {
    return field(name, Number.class).map(number -> exact(name, number));
  }

  /** Returns a numeric field with full precision. */
  public Optional<BigDecimal> number(String name) {
    return field(name, Number.class).map(OversizedNumber::toDecimal);
  }

  /** Returns a boolean field. */
  public Optional<Boolean> bool(String name) {
    return field(name, Boolean.class);
  }

  /** Returns a timestamp field, such as {@code 2030-01-01T00:00:00.000Z}. */
  public Optional<Instant> instant(String name) {
    return string(name).map(Instant::parse);
  }

  /** Returns a duration field, such as {@code PT30S}. */
  public Optional<Duration> duration(String name) {
    return string(name).map(Duration::parse);
  }

  /** Returns a nested object. */
  public Optional<JsonObject> object(String name) {
    return field(name, Map.class).map(JsonObject::of);
  }

  /** Returns an array of objects, or an empty list if the field is missing. */
  public List<JsonObject> objects(String name) {
    return items(name, Map.class).stream().map(JsonObject::of).toList();
  }

  /** Returns an array of strings, or an empty list if the field is missing. */
  public List<String> strings(String name) {
    return items(name, String.class);
  }

  private <T> List<T> items(String name, Class<T> type) {
    List<T> items = new ArrayList<>();
    for (Object item : field(name, List.class).orElse(List.of())) {
      items.add(cast(name, type, item));
    }
    return items;
  }

  private <T> Optional<T> field(String name, Class<T> type) {
    Object value = fields.get(name);
    return value == null ? Optional.empty() : Optional.of(cast(name, type, value));
  }

  private static <T> T cast(String name, Class<T> type, @Nullable Object value) {
    if (!type.isInstance(value)) {
      throw new IllegalStateException(
          "the field \"" + name + "\" has an unexpected type: " + JsonWriter.write(value));
    }
    return type.cast(value);
  }

  private static long exact(String name, Number number) {
    try {
      return OversizedNumber.toDecimal(number).longValueExact();
    } catch (ArithmeticException e) {
      throw new IllegalStateException("the field \"" + name + "\" is " + number, e);
    }
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof JsonObject that && fields.equals(that.fields);
  }

  @Override
  public int hashCode() {
    return fields.hashCode();
  }

  /** Returns the object as compact JSON. */
  @Override
  public String toString() {
    return JsonWriter.write(fields);
  }
}
