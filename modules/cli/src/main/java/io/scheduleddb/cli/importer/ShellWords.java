package io.scheduleddb.cli.importer;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Splits a simple shell command into words.
final class ShellWords {
  /// Characters that have a special meaning to the shell.
  private static final String SPECIAL = "$`\\;|&<>()*?[]{}~#!\n";

  private static final String OUTPUT_DROPPED = "(\\s*(&>|[12]?>)\\s*/dev/null|\\s*2>\\s*&1)+\\s*$";

  private ShellWords() {}

  /// Returns the words of a command, or null if the shell would do more than run one program with
  /// them. Redirections that discard the output are ignored.
  static @Nullable List<String> of(String command) {
    String text = command.replaceFirst(OUTPUT_DROPPED, "");
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean inWord = false;
    char quote = 0;
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      if (quote != 0 && each == quote) {
        quote = 0;
      } else if (quote == '\'') {
        word.append(each);
      } else if (quote == '"') {
        if ("$`\\".indexOf(each) >= 0) {
          return null;
        }
        word.append(each);
      } else if (each == '\'' || each == '"') {
        quote = each;
        inWord = true;
      } else if (Character.isWhitespace(each)) {
        if (inWord) {
          words.add(word.toString());
          word.setLength(0);
          inWord = false;
        }
      } else if (SPECIAL.indexOf(each) >= 0 && !isLiteral(each, word)) {
        return null;
      } else {
        word.append(each);
        inWord = true;
      }
    }
    if (inWord) {
      words.add(word.toString());
    }
    return quote == 0 && !words.isEmpty() ? words : null;
  }

  /// Returns whether a special character is literal here. Glob characters are literal in a URL,
  /// which matches no file. `~` is special only at the start of a word.
  private static boolean isLiteral(char each, CharSequence word) {
    boolean url = word.toString().matches("https?://.*");
    return (url && "?*~#[]!".indexOf(each) >= 0) || (each == '~' && !word.isEmpty());
  }
}
