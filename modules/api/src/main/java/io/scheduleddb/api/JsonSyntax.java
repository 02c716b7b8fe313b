package io.scheduleddb.api;

import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Checks whether a text is one JSON value according to RFC 8259, without duplicate names in an
/// object. Parsers disagree on what duplicates mean, and strict ones reject the whole document.
public final class JsonSyntax {
  /// Deeper values are rejected, because common parsers reject them too.
  private static final int MAX_DEPTH = 32;

  private static final Pattern LITERAL =
      Pattern.compile("true|false|null|-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?");
  private static final Pattern ESCAPE = Pattern.compile("[\"\\\\/bfnrt]|u[0-9a-fA-F]{4}");

  private final String text;
  private int position;

  private JsonSyntax(String text) {
    this.text = text;
  }

  public static boolean isValid(String text) {
    JsonSyntax syntax = new JsonSyntax(text);
    boolean valid = syntax.value(0);
    syntax.skipWhitespace();
    return valid && syntax.position == text.length();
  }

  private boolean value(int depth) {
    if (take('[')) {
      return elements(']', depth + 1);
    }
    if (take('{')) {
      return elements('}', depth + 1);
    }
    return take('"') ? restOfString() : take(LITERAL);
  }

  private boolean elements(char end, int depth) {
    if (depth > MAX_DEPTH) {
      return false;
    }
    if (take(end)) {
      return true;
    }
    Set<String> names = new HashSet<>();
    do {
      boolean hasName = end == ']' || (newName(names) && take(':'));
      if (!hasName || !value(depth)) {
        return false;
      }
    } while (take(','));
    return take(end);
  }

  /// Reads a member's name, and returns whether it is valid and not yet among `names`.
  private boolean newName(Set<String> names) {
    if (!take('"')) {
      return false;
    }
    int start = position;
    return restOfString() && names.add(unescaped(start, position - 1));
  }

  private String unescaped(int start, int end) {
    StringBuilder name = new StringBuilder();
    int at = start;
    while (at < end) {
      char next = text.charAt(at++);
      if (next != '\\') {
        name.append(next);
      } else if (text.charAt(at) == 'u') {
        name.append((char) HexFormat.fromHexDigits(text, at + 1, at + 5));
        at += 5;
      } else {
        name.append("\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(text.charAt(at++))));
      }
    }
    return name.toString();
  }

  private boolean restOfString() {
    while (position < text.length()) {
      char next = text.charAt(position++);
      if (next == '"') {
        return true;
      }
      if (next < ' ' || (next == '\\' && !take(ESCAPE))) {
        return false;
      }
    }
    return false;
  }

  private boolean take(char expected) {
    skipWhitespace();
    boolean found = position < text.length() && text.charAt(position) == expected;
    position += found ? 1 : 0;
    return found;
  }

  private boolean take(Pattern expected) {
    Matcher matcher = expected.matcher(text).region(position, text.length());
    boolean found = matcher.lookingAt();
    position = found ? matcher.end() : position;
    return found;
  }

  private void skipWhitespace() {
    while (position < text.length() && " \t\r\n".indexOf(text.charAt(position)) >= 0) {
      position++;
    }
  }
}
