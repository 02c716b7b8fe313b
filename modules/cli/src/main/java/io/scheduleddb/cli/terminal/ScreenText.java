package io.scheduleddb.cli.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Measures, cuts and wraps text for a terminal, without splitting a character from its accents.
public final class ScreenText {
  private static final Pattern GRAPHEME = Pattern.compile("\\X");
  private static final char EMOJI_STYLE = 0xFE0F;

  private ScreenText() {}

  /// Returns the number of columns that a text occupies. It knows more wide characters than
  /// [CellText#width], which can't change because it determines the padding of piped tables.
  public static int width(String text) {
    return text.codePoints().map(ScreenText::width).sum();
  }

  private static int width(int character) {
    if (character < 0x300) {
      return 1;
    }
    if (character == EMOJI_STYLE) {
      // Some terminals widen the preceding symbol.
      return 1;
    }
    boolean isFlagHalf = character >= 0x1F1E6 && character <= 0x1F1FF;
    boolean isWide =
        (Character.isEmojiPresentation(character) && !isFlagHalf)
            || (character >= 0xFE30 && character <= 0xFE6F)
            || (character >= 0xFFE0 && character <= 0xFFE6);
    return isWide ? 2 : CellText.width(Character.toString(character));
  }

  /// Shortens a text to `columns`, and marks the cut with an ellipsis.
  static String cut(String text, int columns) {
    return width(text) <= columns ? text : text.substring(0, fitting(text, columns - 1)) + "…";
  }

  /// Breaks a text into lines of at most `columns`, at spaces where possible.
  public static List<String> wrap(String text, int columns) {
    List<String> lines = new ArrayList<>();
    String rest = text;
    for (int end = fitting(rest, columns);
        end > 0 && end < rest.length();
        end = fitting(rest, columns)) {
      int space = rest.lastIndexOf(' ', end);
      lines.add(rest.substring(0, space > 0 ? space : end));
      rest = rest.substring(space > 0 ? space + 1 : end);
    }
    lines.add(rest);
    return lines;
  }

  /// Returns the length of the longest prefix that fits.
  private static int fitting(String text, int columns) {
    int used = 0;
    Matcher grapheme = GRAPHEME.matcher(text);
    while (grapheme.find()) {
      used += width(grapheme.group());
      if (used > columns) {
        return grapheme.start();
      }
    }
    return text.length();
  }
}
