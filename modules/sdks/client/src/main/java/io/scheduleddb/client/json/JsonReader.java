package io.scheduleddb.client.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/**
 * Parses strict JSON, without comments, trailing commas or duplicate names.
 *
 * <p>Objects become ordered maps and arrays become lists. Integers become {@link Long} or {@link
 * BigInteger} and other numbers {@link BigDecimal}, so no precision is lost. A number beyond their
 * limits becomes an {@link OversizedNumber}.
 */
public final class JsonReader {
  /** The nesting limit. No response reaches it, because the server limits payloads to 32 levels. */
  static final int MAX_DEPTH = 100;

  /** The maximum length of a number that is converted, because parsing takes superlinear time. */
  static final int MAX_NUMBER = 1000;

  /**
   * Accepts whatever the server stores, because one job's payload must not make a whole poll
   * unreadable. So lengths have no limit, and names get no table that collisions could overflow.
   */
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxNameLength(Integer.MAX_VALUE)
                  .maxNumberLength(Integer.MAX_VALUE)
                  .maxStringLength(Integer.MAX_VALUE)
                  .build())
          .build();

  /** Also matches an escaped backslash, which begins no further escape. */
  private static final Pattern ESCAPED_SURROGATE =
      Pattern.compile("\\\\(?:\\\\|u([dD][89a-fA-F]\\p{XDigit}{2}))");

  private JsonReader() {}

  /**
   * Parses a JSON value.
   *
   * @throws IllegalArgumentException if the text is not exactly one JSON value; the message gives
   *     the position
   */
  public static @Nullable Object read(String text) {
    try (JsonParser parser =
        FACTORY.createParser(ObjectReadContext.empty(), unescapeSurrogates(text))) {
      try {
        Object value = value(parser, parser.nextToken());
        if (parser.nextToken() != null) {
          throw new StreamReadException(parser, "unexpected content after the value");
        }
        return value;
      } catch (JacksonException e) {
        throw new IllegalArgumentException(
            "invalid JSON at character %d: %s"
                .formatted(parser.currentLocation().getCharOffset(), e.getOriginalMessage()),
            e);
      }
    }
  }

  /** Avoids Jackson's rejection of an unpaired surrogate in a name, which applies to escapes. */
  private static String unescapeSurrogates(String text) {
    if (!text.contains("\\u")) {
      return text;
    }
    return ESCAPED_SURROGATE
        .matcher(text)
        .replaceAll(escape ->
            escape.group(1) == null
                ? "$0"
                : Character.toString(Integer.parseInt(escape.group(1), 16)));
  }

  private static @Nullable Object value(JsonParser parser, @Nullable JsonToken token) {
    return switch (token) {
      case START_OBJECT -> object(parser);
      case START_ARRAY -> array(parser);
      case VALUE_STRING -> parser.getString();
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(parser);
      case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
      case VALUE_NULL -> null;
      case null, default -> throw new StreamReadException(parser, "expected a JSON value");
    };
  }

  private static Map<String, @Nullable Object> object(JsonParser parser) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (String name = parser.nextName(); name != null; name = parser.nextName()) {
      fields.put(name, value(parser, parser.nextToken()));
    }
    return Collections.unmodifiableMap(fields);
  }

  private static List<@Nullable Object> array(JsonParser parser) {
    List<@Nullable Object> items = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      items.add(value(parser, parser.currentToken()));
    }
    return Collections.unmodifiableList(items);
  }

  private static Number number(JsonParser parser) {
    if (parser.getStringLength() > MAX_NUMBER) {
      return new OversizedNumber(parser.getString());
    }
    if (parser.isExpectedNumberIntToken()) {
      return parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
          ? parser.getBigIntegerValue()
          : Long.valueOf(parser.getLongValue());
    }
    try {
      return new BigDecimal(parser.getString());
    } catch (NumberFormatException e) {
      return new OversizedNumber(parser.getString());
    }
  }
}
