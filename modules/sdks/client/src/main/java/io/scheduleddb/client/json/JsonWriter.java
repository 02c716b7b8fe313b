package io.scheduleddb.client.json;

import java.io.StringWriter;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.SerializableString;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/**
 * Writes maps, lists, strings, numbers, booleans, null and the types of {@link JsonBinding} as
 * compact JSON. The text of a value must not change, because stored checksums depend on it.
 */
public final class JsonWriter {
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .enable(StreamWriteFeature.STRICT_DUPLICATE_DETECTION)
          .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
          .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE, JsonWriteFeature.ESCAPE_FORWARD_SLASHES)
          .characterEscapes(new HexadecimalEscapes())
          .streamWriteConstraints(
              StreamWriteConstraints.builder().maxNestingDepth(JsonReader.MAX_DEPTH).build())
          .build();

  /** UTF-8 would encode these as question marks. */
  private static final Pattern UNPAIRED_SURROGATE = Pattern.compile("\\p{Cs}");

  /** Writes all control characters in hexadecimal, including those that have a short escape. */
  private static final class HexadecimalEscapes extends CharacterEscapes {
    private static final long serialVersionUID = 1;

    private final int[] codes = standardAsciiEscapesForJSON();

    HexadecimalEscapes() {
      Arrays.fill(codes, 0, ' ', ESCAPE_STANDARD);
    }

    @Override
    public int[] getEscapeCodesForAscii() {
      return codes;
    }

    @Override
    public @Nullable SerializableString getEscapeSequence(int character) {
      return null;
    }
  }

  private JsonWriter() {}

  /**
   * Returns the value as JSON.
   *
   * @throws IllegalArgumentException if the value contains something that JSON cannot represent
   */
  public static String write(@Nullable Object value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
      write(value, out);
    } catch (StreamConstraintsException e) {
      throw new IllegalArgumentException(
          "the value has more than " + JsonReader.MAX_DEPTH + " levels, or contains itself", e);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "JSON cannot represent the value: " + e.getOriginalMessage(), e);
    }
    return UNPAIRED_SURROGATE
        .matcher(text.toString())
        .replaceAll(half -> "\\\\u" + Integer.toHexString(half.group().charAt(0)));
  }

  private static void write(@Nullable Object value, JsonGenerator out) {
    switch (value) {
      case null -> out.writeNull();
      case Boolean flag -> out.writeBoolean(flag);
      case CharSequence text -> out.writeString(text.toString());
      case Number number -> out.writeNumber(digits(number));
      case Map<?, ?> fields -> object(fields, out);
      // A record that is only iterable may have more components than its elements.
      case Record fields when !(fields instanceof Collection<?>) ->
          object(JsonBinding.fields(fields), out);
      case Iterable<?> items -> {
        out.writeStartArray();
        items.forEach(item -> write(item, out));
        out.writeEndArray();
      }
      case Object text when JsonBinding.isText(text) -> out.writeString(JsonBinding.text(text));
      default ->
          throw new IllegalArgumentException(
              "JSON has maps, lists, strings, numbers, booleans and null, but no "
                  + value.getClass().getName()
                  + "; convert it to one of these, or give the client a PayloadCodec");
    }
  }

  private static void object(Map<?, ?> fields, JsonGenerator out) {
    out.writeStartObject();
    fields.forEach((key, value) -> write(value, out.writeName(name(key))));
    out.writeEndObject();
  }

  private static String name(@Nullable Object key) {
    if (key instanceof CharSequence || key instanceof Integer || key instanceof Long) {
      return key.toString();
    }
    if (key != null && JsonBinding.isText(key)) {
      return JsonBinding.text(key);
    }
    throw new IllegalArgumentException(
        "a map has the key "
            + key
            + "; expected a string, an enum, an Integer, a Long, a UUID or a time");
  }

  private static String digits(Number number) {
    try {
      return (number instanceof OversizedNumber ? number : OversizedNumber.toDecimal(number))
          .toString();
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("JSON cannot represent the number " + number, e);
    }
  }
}
