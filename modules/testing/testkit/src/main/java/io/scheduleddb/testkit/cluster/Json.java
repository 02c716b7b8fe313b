package io.scheduleddb.testkit.cluster;

import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParserFactory;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Parses JSON responses into maps, lists, strings, doubles, booleans and null. Malformed input
/// throws [IllegalArgumentException].
public final class Json {
  /// A page of large jobs exceeds the provider's default limit of 15 million characters.
  private static final JsonParserFactory PARSERS =
      JsonProvider.provider()
          .createParserFactory(Map.of("org.eclipse.parsson.maxParsingLimit", Integer.MAX_VALUE));

  private Json() {}

  /// Parses a JSON object.
  public static Map<String, @Nullable Object> object(String text) {
    try (JsonParser parser = PARSERS.createParser(new StringReader(text))) {
      if (parser.hasNext() && parser.next() == JsonParser.Event.START_OBJECT) {
        JsonObject object = parser.getObject();
        if (!parser.hasNext()) {
          return map(object);
        }
      }
    } catch (JsonException e) {
      throw new IllegalArgumentException("invalid JSON: " + text, e);
    }
    throw new IllegalArgumentException("expected one JSON object: " + text);
  }

  /// Returns the objects in the array `name`, or an empty list if it is absent.
  @SuppressWarnings("unchecked")
  public static List<Map<String, @Nullable Object>> objects(
      Map<String, @Nullable Object> object, String name) {
    Object list = object.get(name);
    return list == null ? List.of() : (List<Map<String, @Nullable Object>>) list;
  }

  /// Returns the object `name`, or an empty map if it is absent.
  @SuppressWarnings("unchecked")
  public static Map<String, @Nullable Object> child(
      Map<String, @Nullable Object> object, String name) {
    Object child = object.get(name);
    return child == null ? Map.of() : (Map<String, @Nullable Object>) child;
  }

  /// Returns the string `name`, or null if it is absent.
  public static @Nullable String text(Map<String, @Nullable Object> object, String name) {
    return (String) object.get(name);
  }

  private static @Nullable Object plain(JsonValue value) {
    return switch (value.getValueType()) {
      case OBJECT -> map(value.asJsonObject());
      case ARRAY -> list(value.asJsonArray());
      case STRING -> ((JsonString) value).getString();
      case NUMBER -> ((JsonNumber) value).doubleValue();
      case TRUE -> true;
      case FALSE -> false;
      case NULL -> null;
    };
  }

  private static Map<String, @Nullable Object> map(JsonObject object) {
    Map<String, @Nullable Object> map = new LinkedHashMap<>();
    object.forEach((name, value) -> map.put(name, plain(value)));
    return map;
  }

  private static List<@Nullable Object> list(JsonArray array) {
    List<@Nullable Object> list = new ArrayList<>();
    array.forEach(value -> list.add(plain(value)));
    return list;
  }
}
