package io.scheduleddb.api.secret;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Handles `{secret:NAME}` placeholders in the headers and URLs of jobs.
public final class SecretText {
  private static final String PREFIX = "{secret:";
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{secret:([A-Za-z0-9._~-]{1,128})}");

  private SecretText() {}

  /// Returns whether `text` contains a placeholder.
  public static boolean hasSecret(String text) {
    return text.contains(PREFIX) && PLACEHOLDER.matcher(text).find();
  }

  /// Returns the name in each placeholder of `text`.
  public static List<String> names(String text) {
    return text.contains(PREFIX)
        ? PLACEHOLDER.matcher(text).results().map(match -> match.group(1)).toList()
        : List.of();
  }

  /// Replaces each placeholder with the value that `values` returns for its name.
  public static String filled(String text, UnaryOperator<String> values) {
    if (!text.contains(PREFIX)) {
      return text;
    }
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(match -> Matcher.quoteReplacement(values.apply(match.group(1))));
  }

  /// Replaces each placeholder with a dummy value, so that the rest of `text` can be validated.
  public static String blank(String text) {
    return text.contains(PREFIX) ? PLACEHOLDER.matcher(text).replaceAll("secret") : text;
  }
}
