package io.scheduleddb.client.json;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes maps, lists, strings, numbers, booleans, null and the types of {@link JsonBinding} as
 * compact JSON.
 */
public final class JsonWriter {
  private final StringBuilder text = new StringBuilder();
  private int depth;

  private JsonWriter() {}

  /**
   * Returns the value as JSON.
   *
   * @throws IllegalArgumentException if the value contains something that JSON cannot represent
   */
  public static String write(@Nullable Object value) {
    JsonWriter writer = new JsonWriter();
    writer.value(value);
    return writer.text.toString();
  }

  private void value(@Nullable Object value) {
    if (value == null || value instanceof Boolean) {
      text.append(value);
    } else if (value instanceof CharSequence) {
      string(value.toString());
    } else if (value instanceof Number number) {
      number(number);
    } else if (value instanceof Map<?, ?> || isSequence(value)) {
      nested(value);
    } else if (value instanceof Record fields) {
      nested(JsonBinding.fields(fields));
    } else if (JsonBinding.isText(value)) {
      string(JsonBinding.text(value));
    } else {
      throw new IllegalArgumentException(
          "JSON has maps, lists, strings, numbers, booleans and null, but no "
              + value.getClass().getName()
              + "; convert it to one of these, or give the client a PayloadCodec");
    }
  }

  /** A record that is only iterable may have more components than its elements. */
  private static boolean isSequence(Object value) {
    return value instanceof Record ? value instanceof Collection<?> : value instanceof Iterable<?>;
  }

  private void nested(Object value) {
    if (++depth > JsonReader.MAX_DEPTH) {
      throw new IllegalArgumentException(
          "the value has more than " + JsonReader.MAX_DEPTH + " levels, or contains itself");
    }
    if (value instanceof Map<?, ?> map) {
      object(map);
    } else if (value instanceof Iterable<?> items) {
      array(items);
    }
    depth--;
  }

  private void object(Map<?, ?> fields) {
    char before = '{';
    Set<Object> converted = null;
    for (Map.Entry<?, ?> field : fields.entrySet()) {
      String name = name(field.getKey());
      if (!(field.getKey() instanceof String)) {
        if (converted == null) {
          converted =
              new HashSet<>(fields.keySet().stream().filter(String.class::isInstance).toList());
        }
        if (!converted.add(name)) {
          throw new IllegalArgumentException(
              "two keys of a map have the name \"" + name + "\" in JSON");
        }
      }
      text.append(before);
      string(name);
      text.append(':');
      value(field.getValue());
      before = ',';
    }
    text.append(before == '{' ? "{}" : "}");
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

  private void array(Iterable<?> items) {
    char before = '[';
    for (Object item : items) {
      text.append(before);
      value(item);
      before = ',';
    }
    text.append(before == '[' ? "[]" : "]");
  }

  private void number(Number number) {
    try {
      text.append(number instanceof OversizedNumber ? number : new BigDecimal(number.toString()));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("JSON cannot represent the number " + number, e);
    }
  }

  private void string(String value) {
    text.append('"');
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c == '"' || c == '\\') {
        text.append('\\').append(c);
      } else if (c < ' ' || isUnpairedSurrogate(value, i)) {
        text.append("\\u%04x".formatted((int) c));
      } else {
        text.append(c);
      }
    }
    text.append('"');
  }

  /** Returns whether this is an unpaired surrogate, which UTF-8 would encode as a question mark. */
  private static boolean isUnpairedSurrogate(String value, int i) {
    char c = value.charAt(i);
    if (Character.isHighSurrogate(c)) {
      return i + 1 == value.length() || !Character.isLowSurrogate(value.charAt(i + 1));
    }
    return Character.isLowSurrogate(c)
        && (i == 0 || !Character.isHighSurrogate(value.charAt(i - 1)));
  }
}
