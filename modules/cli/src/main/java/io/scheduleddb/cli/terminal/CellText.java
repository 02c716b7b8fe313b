package io.scheduleddb.cli.terminal;

/// Sanitizes and measures untrusted text for a terminal. A job's fields must not be able to move
/// the cursor or change colors.
public final class CellText {
  private CellText() {}

  /// Replaces control characters and line breaks with spaces.
  public static String clean(String text) {
    return text.codePoints().anyMatch(ControlCharacters::contains)
        ? text.codePoints()
            .map(each -> ControlCharacters.contains(each) ? ' ' : each)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .toString()
        : text;
  }

  /// Returns the number of terminal columns that a text occupies.
  public static int width(String text) {
    return text.codePoints()
        .map(each ->
            switch (Character.getType(each)) {
              case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK -> 0;
              default -> isWide(each) ? 2 : 1;
            })
        .sum();
  }

  /// Returns whether a character is an ideograph, kana, hangul, a fullwidth form or an emoji.
  private static boolean isWide(int character) {
    return (character >= 0x1100 && character <= 0x115F)
        || (character >= 0x2E80 && character <= 0xA4CF)
        || (character >= 0xAC00 && character <= 0xD7A3)
        || (character >= 0xF900 && character <= 0xFAFF)
        || (character >= 0xFF00 && character <= 0xFF60)
        || (character >= 0x1F300 && character <= 0x1FAFF)
        || (character >= 0x20000 && character <= 0x3FFFD);
  }
}
