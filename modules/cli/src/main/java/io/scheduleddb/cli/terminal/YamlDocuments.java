package io.scheduleddb.cli.terminal;

import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/// Reads and writes YAML 1.2, whose values match JSON's: `on` and `no` are strings.
public final class YamlDocuments {
  /// Decimals are not read as doubles, which would change the digits of numbers in a payload.
  private static final LoadSettings READING =
      LoadSettings.builder()
          .setSchema(new CoreSchema())
          .setTagConstructors(Map.of(Tag.FLOAT, YamlDocuments::decimal))
          .build();

  private static final DumpSettings WRITING =
      DumpSettings.builder()
          .setDefaultFlowStyle(FlowStyle.BLOCK)
          .setSchema(new CoreSchema())
          .setWidth(1 << 20)
          .build();

  private YamlDocuments() {}

  /// Parses all non-empty documents to JSON values.
  ///
  /// @throws CliException if the text is not valid YAML; the message names `where` as its source
  public static List<JsonValue> read(String text, String where) {
    try {
      List<JsonValue> documents = new ArrayList<>();
      for (Object document : new Load(READING).loadAllFromString(text)) {
        if (document != null) {
          documents.add(json(document));
        }
      }
      return documents;
    } catch (YamlEngineException | IllegalArgumentException e) {
      throw CliException.badData(where + " is not valid YAML: " + String.valueOf(e.getMessage()));
    }
  }

  private static BigDecimal decimal(Node node) {
    if (!(node instanceof ScalarNode scalar)) {
      throw new IllegalArgumentException("the tag !!float requires a scalar");
    }
    return new BigDecimal(scalar.getValue());
  }

  private static JsonValue json(@Nullable Object value) {
    return switch (value) {
      case null -> JsonValue.NULL;
      case Boolean flag -> flag ? JsonValue.TRUE : JsonValue.FALSE;
      case Integer number -> JsonDocuments.JSON.createValue(number);
      case Long number -> JsonDocuments.JSON.createValue(number);
      case BigInteger number -> JsonDocuments.JSON.createValue(number);
      case BigDecimal number -> JsonDocuments.JSON.createValue(number);
      case Map<?, ?> map -> {
        JsonObjectBuilder object = JsonDocuments.JSON.createObjectBuilder();
        map.forEach((name, inner) -> object.add(String.valueOf(name), json(inner)));
        yield object.build();
      }
      case Iterable<?> list -> {
        JsonArrayBuilder array = JsonDocuments.JSON.createArrayBuilder();
        list.forEach(inner -> array.add(json(inner)));
        yield array.build();
      }
      default -> JsonDocuments.JSON.createValue(value.toString());
    };
  }

  /// Converts a JSON value to the plain Java objects that [#write] accepts.
  public static @Nullable Object plain(JsonValue value) {
    return switch (value) {
      case JsonString text -> text.getString();
      case JsonNumber number ->
          number.isIntegral() ? number.bigIntegerValue() : number.bigDecimalValue();
      case JsonObject object -> {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        object.forEach((name, inner) -> map.put(name, plain(inner)));
        yield map;
      }
      case JsonArray array -> {
        List<@Nullable Object> list = new ArrayList<>();
        array.forEach(inner -> list.add(plain(inner)));
        yield list;
      }
      default -> JsonFields.isNull(value) ? null : JsonValue.TRUE.equals(value);
    };
  }

  /// Returns a YAML document with a trailing line break.
  public static String write(@Nullable Object plain) {
    return new Dump(WRITING).dumpToString(plain);
  }
}
