package io.scheduleddb.cli.terminal;

import java.util.function.IntFunction;

/// Finds the characters that a terminal interprets or hides: C0 and C1 controls, bidirectional
/// overrides and other format characters, and line separators. Unpaired surrogates, U+FFFE and
/// U+FFFF count too, because UTF-8 or YAML can't represent them.
final class ControlCharacters {
  private ControlCharacters() {}

  static boolean contains(int character) {
    if (character >= ' ' && character <= '~') {
      return false;
    }
    return switch (Character.getType(character)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          true;
      default -> character == 0xfffe || character == 0xffff;
    };
  }

  /// Returns whether a document must escape this character. Line feeds are part of its layout.
  private static boolean needsEscape(int character) {
    return character != '\n' && contains(character);
  }

  /// Replaces each character that needs an escape.
  static String escape(String text, IntFunction<String> escape) {
    if (text.codePoints().noneMatch(ControlCharacters::needsEscape)) {
      return text;
    }
    StringBuilder escaped = new StringBuilder();
    text.codePoints()
        .forEach(each ->
            escaped.append(needsEscape(each) ? escape.apply(each) : Character.toString(each)));
    return escaped.toString();
  }
}
