package io.scheduleddb.cli.importer.shell;

import io.scheduleddb.cli.terminal.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Splits a shell command into the words that its program receives.
public final class ShellWords {
  /// Characters that make the shell do more than pass a word to a program.
  private static final String SPECIAL = "`;|&<>()\n";

  private static final String PATTERNS = "*?[]{}";

  /// A redirection that discards the output or sends it to the container's log.
  private static final Pattern DISCARDED =
      Pattern.compile(
          "(?:[12&]?>>?|>&)[ \\t]*(?:/dev/(?:null|stdout|stderr)|/proc/1/fd/[12]|&[ \\t]*[12])"
              + "(?=[\\s;>]|$)");

  private static final Pattern VARIABLE =
      Pattern.compile("\\$(?:([A-Za-z_]\\w*)|\\{([A-Za-z_]\\w*)\\})");

  private static final int MAX_WORD_LENGTH = 1 << 20;

  private final String text;
  private final Map<String, String> variables;
  private final List<String> words = new ArrayList<>();
  private final StringBuilder word = new StringBuilder();
  private boolean inWord;
  private int position;

  private ShellWords(String text, Map<String, String> variables) {
    this.text = text;
    this.variables = variables;
  }

  /// Returns the words of a command. Comments and redirections that discard the output are ignored.
  ///
  /// @param variables the variables whose values are known
  /// @throws CliException if the shell would do more than run one program with known words
  public static List<String> split(String command, Map<String, String> variables) {
    return new ShellWords(command.strip(), variables).read();
  }

  /// Quotes a word for the shell, if necessary.
  public static String quote(String word) {
    return word.matches("[\\w@%+:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  private List<String> read() {
    while (position < text.length()) {
      char each = text.charAt(position);
      Matcher discarded = DISCARDED.matcher(text).region(position, text.length());
      if ((!inWord || each == '>' || each == '&') && discarded.lookingAt()) {
        endWord();
        position = discarded.end();
      } else if (each == '#' && !inWord) {
        int end = text.indexOf('\n', position);
        position = end < 0 ? text.length() : end;
      } else {
        position++;
        readUnquoted(each);
      }
    }
    endWord();
    return words;
  }

  private void readUnquoted(char each) {
    switch (each) {
      case ' ', '\t' -> endWord();
      case '\'' -> readSingleQuoted();
      case '"' -> readDoubleQuoted();
      case '$' -> readVariable(false);
      case '\\' -> {
        char escaped = next();
        if (escaped != '\n') {
          append(String.valueOf(escaped));
        }
      }
      default -> {
        boolean leading = each == '\n' && words.isEmpty() && !inWord;
        boolean trailing = each == ';' && position == text.length();
        if (leading || trailing) {
          return;
        }
        // A pattern in a URL matches no file, so the shell leaves it unchanged.
        boolean pattern = PATTERNS.indexOf(each) >= 0 && (each == '{' || !looksLikeUrl());
        if (SPECIAL.indexOf(each) >= 0 || pattern || (each == '~' && !inWord)) {
          throw needsShell();
        }
        append(String.valueOf(each));
      }
    }
  }

  private boolean looksLikeUrl() {
    return word.indexOf("://") > 0 || (word.indexOf("/") > 0 && word.indexOf(".") > 0);
  }

  private void readSingleQuoted() {
    int end = text.indexOf('\'', position);
    if (end < 0) {
      throw needsShell();
    }
    append(text.substring(position, end));
    position = end + 1;
  }

  private void readDoubleQuoted() {
    append("");
    for (char each = next(); each != '"'; each = next()) {
      switch (each) {
        case '`' -> throw needsShell();
        case '$' -> readVariable(true);
        case '\\' -> {
          char escaped = next();
          if (escaped != '\n') {
            append("$`\"\\".indexOf(escaped) >= 0 ? String.valueOf(escaped) : "\\" + escaped);
          }
        }
        default -> append(String.valueOf(each));
      }
    }
  }

  private void readVariable(boolean quoted) {
    Matcher variable = VARIABLE.matcher(text).region(position - 1, text.length());
    if (!variable.lookingAt()) {
      throw needsShell();
    }
    String name = variable.group(1) != null ? variable.group(1) : variable.group(2);
    String value = variables.get(name);
    if (value == null) {
      throw CliException.badData("the value of $" + name + " is not in the input");
    }
    // Without quotes, the shell splits the value into words and expands its patterns.
    if (!quoted && !value.matches("[^\\s*\\[]+")) {
      throw needsShell();
    }
    append(value);
    position = variable.end();
  }

  private char next() {
    if (position == text.length()) {
      throw needsShell();
    }
    return text.charAt(position++);
  }

  private void append(String part) {
    if (word.length() + part.length() > MAX_WORD_LENGTH) {
      throw needsShell();
    }
    word.append(part);
    inWord = true;
  }

  private void endWord() {
    if (inWord) {
      words.add(word.toString());
    }
    word.setLength(0);
    inWord = false;
  }

  static CliException needsShell() {
    return CliException.badData("it runs a shell command");
  }
}
