package io.scheduleddb.cli.terminal;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonStructure;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonGenerator;
import jakarta.json.stream.JsonGeneratorFactory;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import jakarta.json.stream.JsonParserFactory;
import java.io.StringWriter;
import java.util.Map;

/// Reads and writes JSON. Numbers keep their spelling, and written text contains no character that
/// a terminal would interpret.
public final class JsonDocuments {
  /// Cached, because every static method of `Json` looks the provider up again.
  public static final JsonProvider JSON = JsonProvider.provider();

  /// Creates parsers without the provider's limit of 15 million characters, which a page of large
  /// jobs exceeds.
  public static final JsonParserFactory PARSERS =
      JSON.createParserFactory(Map.of("org.eclipse.parsson.maxParsingLimit", Integer.MAX_VALUE));

  private static final JsonGeneratorFactory PRETTY =
      JSON.createGeneratorFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true));

  private JsonDocuments() {}

  /// Parses any JSON value.
  ///
  /// @throws CliException if the text is not valid JSON or has a duplicate key; the message names
  ///   `where` as its source
  public static JsonValue read(String text, String where) {
    return JsonSourceParser.parse(text, where, 1).value();
  }

  /// Reads the value that starts with `event`, which is the parser's current event.
  public static JsonValue value(JsonParser parser, Event event) {
    return switch (event) {
      case START_OBJECT -> {
        JsonObjectBuilder object = JSON.createObjectBuilder();
        while (parser.next() == Event.KEY_NAME) {
          object.add(parser.getString(), value(parser, parser.next()));
        }
        yield object.build();
      }
      case START_ARRAY -> {
        JsonArrayBuilder array = JSON.createArrayBuilder();
        for (Event next = parser.next(); next != Event.END_ARRAY; next = parser.next()) {
          array.add(value(parser, next));
        }
        yield array.build();
      }
      case VALUE_NUMBER -> ExactNumber.of(parser.getString());
      default -> parser.getValue();
    };
  }

  /// Writes a value on one line.
  public static String compact(JsonValue value) {
    return escaped(value.toString());
  }

  /// Pretty-prints a document, with a trailing line break.
  public static String pretty(JsonStructure value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator generator = PRETTY.createGenerator(text)) {
      generator.write(value);
    }
    return escaped(text.toString().strip()) + "\n";
  }

  /// JSON only requires escapes for C0 controls. The others can occur only inside strings.
  private static String escaped(String json) {
    return ControlCharacters.escape(
        json,
        character ->
            Character.isBmpCodePoint(character)
                ? "\\u%04x".formatted(character)
                : "\\u%04x\\u%04x"
                    .formatted(
                        (int) Character.highSurrogate(character),
                        (int) Character.lowSurrogate(character)));
  }

  /// Adds a string field unless the value is empty.
  public static void add(JsonObjectBuilder object, String name, String text) {
    if (!text.isEmpty()) {
      object.add(name, text);
    }
  }

  /// Returns a copy of an object without the given fields.
  public static JsonObject without(JsonObject object, Iterable<String> fields) {
    var copy = JSON.createObjectBuilder(object);
    fields.forEach(copy::remove);
    return copy.build();
  }
}
