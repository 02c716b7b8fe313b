package io.scheduleddb.cli.terminal;

import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonStructure;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonGenerator;
import jakarta.json.stream.JsonParser;
import java.io.PrintStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.Map;
import java.util.NoSuchElementException;

/// Reads and writes JSON.
public final class JsonDocuments {
  /// Cached, because every static method of `Json` looks the provider up again.
  public static final JsonProvider JSON = JsonProvider.provider();

  private static final Map<String, ?> PRETTY = Map.of(JsonGenerator.PRETTY_PRINTING, true);

  private JsonDocuments() {}

  /// Parses any JSON value.
  ///
  /// @throws CliException if the text is not valid JSON; the message names `where` as its source
  public static JsonValue read(String text, String where) {
    try (JsonParser parser = JSON.createParser(new StringReader(text))) {
      parser.next();
      JsonValue value = parser.getValue();
      // Unlike a parser, a JsonReader would ignore content after the value.
      if (parser.hasNext()) {
        throw CliException.badData(where + " contains more than one JSON value");
      }
      return value;
    } catch (JsonException | IllegalStateException | NoSuchElementException e) {
      throw CliException.badData(where + " is not valid JSON: " + String.valueOf(e.getMessage()));
    }
  }

  /// Returns a pretty-printing generator that leaves `out` open.
  static JsonGenerator generator(PrintStream out) {
    return JSON.createGeneratorFactory(PRETTY).createGenerator(new OpenStream(out));
  }

  /// Pretty-prints a document, with a trailing line break.
  public static String pretty(JsonStructure value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator generator = JSON.createGeneratorFactory(PRETTY).createGenerator(text)) {
      generator.write(value);
    }
    return text.toString().strip() + "\n";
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
