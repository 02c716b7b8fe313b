package io.scheduleddb.delivery;

import io.scheduleddb.api.LenientJsonScanner;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the top-level strings and numbers of a JSON object, such as a token response. Nested
/// values are skipped without being validated.
final class JsonMembers {
  private static final Pattern TOKEN =
      Pattern.compile(
          "\\s*+(\"(?:[^\"\\\\]++|\\\\[\"\\\\/bfnrt]|\\\\u\\p{XDigit}{4})*+\"|[\\w.+-]++|[{}\\[\\]:,])");

  private JsonMembers() {}

  /// Returns the members as text, without those that are null, objects or arrays. Returns an empty
  /// map if `json` isn't a complete object.
  static Map<String, String> of(String json) {
    Matcher tokens = TOKEN.matcher(json);
    Map<String, String> members = new HashMap<>();
    String beforeLast = "";
    String last = "";
    int depth = 0;
    for (int at = 0; tokens.region(at, json.length()).lookingAt(); at = tokens.end()) {
      String token = tokens.group(1);
      if (depth == 0 && !token.equals("{")) {
        break;
      }
      switch (token) {
        case "{", "[" -> depth++;
        case "}", "]" -> depth--;
        case ":", ",", "null" -> {}
        default -> {
          if (depth == 1 && last.equals(":") && beforeLast.startsWith("\"")) {
            members.put(text(beforeLast), text(token));
          }
        }
      }
      if (depth == 0) {
        return members;
      }
      beforeLast = last;
      last = token;
    }
    return Map.of();
  }

  private static String text(String token) {
    return token.startsWith("\"") ? LenientJsonScanner.unquote(token) : token;
  }
}
