package io.scheduleddb.client.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A strict RFC 8259 parser, which rejects comments, trailing commas and duplicate names.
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

  private static final int LONG_DIGITS = 18;

  private final String text;
  private int at;
  private int depth;

  private JsonReader(String text) {
    this.text = text;
  }

  /**
   * Parses a JSON value.
   *
   * @throws IllegalArgumentException if the text is not exactly one JSON value; the message gives
   *     the position
   */
  public static @Nullable Object read(String text) {
    JsonReader reader = new JsonReader(text);
    reader.skipSpace();
    Object value = reader.value();
    reader.skipSpace();
    if (reader.at < text.length()) {
      throw reader.syntaxError("unexpected content after the value");
    }
    return value;
  }

  private @Nullable Object value() {
    return switch (peek()) {
      case '{' -> nested(true);
      case '[' -> nested(false);
      case '"' -> string();
      case 't' -> word("true", true);
      case 'f' -> word("false", false);
      case 'n' -> word("null", null);
      default -> number();
    };
  }

  private Object nested(boolean isObject) {
    if (++depth > MAX_DEPTH) {
      throw syntaxError("more than " + MAX_DEPTH + " levels");
    }
    at++;
    skipSpace();
    Object value = isObject ? object() : array();
    depth--;
    return value;
  }

  private Map<String, @Nullable Object> object() {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    if (take('}')) {
      return Collections.unmodifiableMap(fields);
    }
    do {
      skipSpace();
      if (peek() != '"') {
        throw syntaxError("expected a quoted name");
      }
      String name = string();
      skipSpace();
      if (!take(':')) {
        throw syntaxError("expected ':'");
      }
      skipSpace();
      if (fields.containsKey(name)) {
        throw syntaxError("\"" + name + "\" is a duplicate name");
      }
      fields.put(name, value());
      skipSpace();
    } while (take(','));
    if (!take('}')) {
      throw syntaxError("expected ',' or '}'");
    }
    return Collections.unmodifiableMap(fields);
  }

  private List<@Nullable Object> array() {
    List<@Nullable Object> items = new ArrayList<>();
    if (take(']')) {
      return Collections.unmodifiableList(items);
    }
    do {
      skipSpace();
      items.add(value());
      skipSpace();
    } while (take(','));
    if (!take(']')) {
      throw syntaxError("expected ',' or ']'");
    }
    return Collections.unmodifiableList(items);
  }

  private @Nullable Object word(String word, @Nullable Object value) {
    if (!text.startsWith(word, at)) {
      throw syntaxError("expected a JSON value");
    }
    at += word.length();
    return value;
  }

  private Number number() {
    int start = at;
    take('-');
    if (!take('0')) {
      digits();
    }
    boolean isWhole = true;
    if (take('.')) {
      isWhole = false;
      digits();
    }
    if (take('e') || take('E')) {
      isWhole = false;
      if (!take('-')) {
        take('+');
      }
      digits();
    }
    return number(text.substring(start, at), isWhole);
  }

  private Number number(String digits, boolean isWhole) {
    if (digits.length() > MAX_NUMBER) {
      return new OversizedNumber(digits);
    }
    if (isWhole && digits.length() <= LONG_DIGITS) {
      return Long.valueOf(digits);
    }
    try {
      if (!isWhole) {
        return new BigDecimal(digits);
      }
    } catch (NumberFormatException e) {
      return new OversizedNumber(digits);
    }
    BigInteger whole = new BigInteger(digits);
    return whole.bitLength() < Long.SIZE ? (Number) whole.longValue() : whole;
  }

  private void digits() {
    int start = at;
    while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
      at++;
    }
    if (at == start) {
      throw syntaxError(
          start > 0 && start < text.length() ? "expected a JSON value" : "unexpected end of input");
    }
  }

  private String string() {
    int start = ++at;
    StringBuilder escaped = null;
    for (; ; at++) {
      char c = peek();
      if (c == '"') {
        String rest = text.substring(start, at++);
        return escaped == null ? rest : escaped.append(rest).toString();
      }
      if (c < ' ') {
        throw syntaxError("a control character in a string isn't escaped");
      }
      if (c == '\\') {
        escaped = escaped == null ? new StringBuilder() : escaped;
        escaped.append(text, start, at++).append(escape());
        start = at + 1;
      }
    }
  }

  /** Decodes an escape sequence, and leaves the position on its last character. */
  private char escape() {
    char c = peek();
    int known = "\"\\/bfnrt".indexOf(c);
    if (known >= 0) {
      return "\"\\/\b\f\n\r\t".charAt(known);
    }
    if (c != 'u') {
      throw syntaxError("invalid escape \\" + c);
    }
    int code = 0;
    for (int i = 0; i < 4; i++) {
      at++;
      char each = peek();
      int digit = each < 128 ? Character.digit(each, 16) : -1;
      if (digit < 0) {
        throw syntaxError("\\u needs four hexadecimal digits");
      }
      code = code * 16 + digit;
    }
    return (char) code;
  }

  private void skipSpace() {
    while (at < text.length() && " \t\n\r".indexOf(text.charAt(at)) >= 0) {
      at++;
    }
  }

  private boolean take(char wanted) {
    boolean isThere = at < text.length() && text.charAt(at) == wanted;
    at += isThere ? 1 : 0;
    return isThere;
  }

  private char peek() {
    if (at >= text.length()) {
      throw syntaxError("unexpected end of input");
    }
    return text.charAt(at);
  }

  private IllegalArgumentException syntaxError(String what) {
    return new IllegalArgumentException("invalid JSON at character " + at + ": " + what);
  }
}
