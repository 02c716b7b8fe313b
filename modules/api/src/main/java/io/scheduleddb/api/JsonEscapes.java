package io.scheduleddb.api;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Makes JSON text searchable, whichever characters its encoder has escaped.
public final class JsonEscapes {
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|[\"\\\\/bfnrt])");

  private JsonEscapes() {}

  /// Replaces each escape sequence with its character. The text doesn't need to be valid JSON.
  public static String decode(String json) {
    return ESCAPE.matcher(json).replaceAll(escape -> Matcher.quoteReplacement(character(escape)));
  }

  private static String character(MatchResult escape) {
    if (escape.group(1) != null) {
      return Character.toString(Integer.parseInt(escape.group(1), 16));
    }
    return escape.group().equals("\\/") ? "/" : escape.group().translateEscapes();
  }
}
