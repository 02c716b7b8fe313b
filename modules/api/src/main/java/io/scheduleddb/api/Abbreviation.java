package io.scheduleddb.api;

/// Shortens text for display.
public final class Abbreviation {
  private Abbreviation() {}

  /// Returns at most `maxChars` characters of `text`, followed by an ellipsis if it has more.
  public static String of(String text, int maxChars) {
    if (text.length() <= maxChars) {
      return text;
    }
    return text.substring(
            0, Character.isLowSurrogate(text.charAt(maxChars)) ? maxChars - 1 : maxChars)
        + "…";
  }
}
