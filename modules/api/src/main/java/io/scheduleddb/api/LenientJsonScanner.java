package io.scheduleddb.api;

import java.util.HexFormat;
import java.util.function.BiConsumer;

/// Finds the top-level members of a JSON object as a lenient parser would read them.
///
/// A strict parser would stop at `NaN`, a comment, single quotes or an unquoted name, and miss the
/// members that follow. The parsers of Python, Gson and others still read those members. This
/// scanner never fails, and takes linear time. For valid JSON, it agrees with a strict parser.
public final class LenientJsonScanner {
  private static final String PUNCTUATION = "{}[]:,";
  private static final char END = 0;
  private static final char STRING = '"';
  private static final char WORD = 'w';

  private final String json;
  private int position;

  /// The decoded text of the last string or word.
  private String text = "";

  private LenientJsonScanner(String json) {
    this.json = json;
  }

  /// Passes the name and value of each member to `members`, including duplicates. A value that
  /// isn't a string is passed as an empty string. Passes nothing unless `json` starts with an
  /// object.
  public static void scan(String json, BiConsumer<String, String> members) {
    LenientJsonScanner scanner = new LenientJsonScanner(json);
    char token = scanner.next();
    int depth = token == '{' ? 1 : 0;
    while (depth > 0 && token != END) {
      String name = scanner.text;
      boolean startsValue = depth == 1 && token == ':';
      token = scanner.next();
      if (startsValue) {
        members.accept(name, token == STRING ? scanner.text : "");
      }
      if (token == '{' || token == '[') {
        depth++;
      } else if (token == '}' || token == ']') {
        depth--;
      }
    }
  }

  /// Returns the text of a quoted JSON string.
  public static String unquote(String json) {
    LenientJsonScanner scanner = new LenientJsonScanner(json);
    scanner.next();
    return scanner.text;
  }

  /// Reads a token, and returns its punctuation character, [#STRING], [#WORD] or [#END].
  private char next() {
    skipSpaceAndComments();
    if (position >= json.length()) {
      return END;
    }
    int start = position;
    char first = json.charAt(position++);
    if (PUNCTUATION.indexOf(first) >= 0) {
      return first;
    }
    if (first == '"' || first == '\'') {
      text = string(first);
      return STRING;
    }
    while (position < json.length() && !endsWord(json.charAt(position))) {
      position++;
    }
    text = json.substring(start, position);
    return WORD;
  }

  private static boolean endsWord(char c) {
    return isSpace(c) || c == '/' || PUNCTUATION.indexOf(c) >= 0;
  }

  private static boolean isSpace(char c) {
    return c <= ' ' || c == '\uFEFF' || Character.isSpaceChar(c);
  }

  private void skipSpaceAndComments() {
    while (position < json.length()) {
      if (json.startsWith("//", position)) {
        skipComment("\n");
      } else if (json.startsWith("/*", position)) {
        skipComment("*/");
      } else if (isSpace(json.charAt(position))) {
        position++;
      } else {
        return;
      }
    }
  }

  private void skipComment(String end) {
    int found = json.indexOf(end, position + 2);
    position = found < 0 ? json.length() : found + end.length();
  }

  private String string(char quote) {
    StringBuilder decoded = new StringBuilder();
    while (position < json.length()) {
      char c = json.charAt(position++);
      if (c == quote) {
        break;
      }
      decoded.append(c == '\\' && position < json.length() ? escaped() : c);
    }
    return decoded.toString();
  }

  private char escaped() {
    char c = json.charAt(position++);
    if (c == 'u'
        && position + 4 <= json.length()
        && json.substring(position, position + 4).chars().allMatch(HexFormat::isHexDigit)) {
      position += 4;
      return (char) HexFormat.fromHexDigits(json, position - 4, position);
    }
    int control = "bfnrt".indexOf(c);
    return control < 0 ? c : "\b\f\n\r\t".charAt(control);
  }
}
