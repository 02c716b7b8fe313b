package io.scheduleddb.cli.terminal;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;

/// Describes a YAML syntax error in one line, and how to fix it if it is a common mistake. The
/// source line is not repeated, because it may contain a secret.
final class YamlHints {
  /// Finds a value that starts with a character that has a meaning in YAML.
  private static final Pattern RESERVED_START =
      Pattern.compile("(?:^ *+(?:- ++)?|: ++)([*@`%](?!\\w++\\s*+$)|[@`%])");

  private YamlHints() {}

  /// Returns the advice for a value that starts with a reserved character.
  static String quote(char first) {
    return "If the value starts with " + first + ", put it in quotes";
  }

  static CliException describe(MarkedYamlEngineException error, String text, String file) {
    String context = Objects.requireNonNullElse(error.getContext(), "");
    String problem = String.valueOf(error.getProblem()).strip();
    // The parser notices a missing closing character or colon only on a later line.
    boolean unclosed =
        context.contains("quoted scalar")
            || context.contains("simple key")
            || problem.contains("<stream end>");
    int line =
        (unclosed ? error.getContextMark() : error.getProblemMark())
                .or(error::getProblemMark)
                .map(Mark::getLine)
                .orElse(0)
            + 1;
    String source = text.lines().skip(line - 1).findFirst().orElse("");
    return invalid(file, line, explanation(context, problem, source));
  }

  static CliException describe(ReaderException error, String text, String file) {
    int index = Math.max(0, text.indexOf(error.getCodePoint()));
    return invalid(
        file,
        (text.substring(0, index) + ".").lines().count(),
        "the character U+%04X is allowed only as an escape sequence in double quotes"
            .formatted(error.getCodePoint()));
  }

  private static String explanation(String context, String problem, String source) {
    Matcher reserved = RESERVED_START.matcher(source);
    if (source.matches(" *+\t.*") || problem.contains("TAB")) {
      return "the line contains a tab. Indent with spaces";
    }
    if (problem.contains("escape")) {
      return "invalid escape sequence. In double quotes, write a backslash as \\\\, or use single quotes";
    }
    if (context.contains("quoted scalar")) {
      return "the closing quote is missing";
    }
    if (reserved.find()) {
      return "a value can't start with %s. Put the value in quotes".formatted(reserved.group(1));
    }
    if (problem.contains("mapping values are not allowed")) {
      return "unexpected colon. Check the indentation, and put a value that contains \": \" in quotes";
    }
    if (context.contains("simple key")) {
      return "expected \"key: value\". Check that the key is followed by a colon and a space";
    }
    if (context.contains("block mapping") || context.contains("block collection")) {
      return "the line doesn't fit the lines before it. Check its indentation and quotes, and that"
          + " every list item starts with a dash";
    }
    return context.isEmpty() ? problem : problem + " " + context;
  }

  private static CliException invalid(String file, long line, String reason) {
    return CliException.badData(SourceValue.position(file, line) + ": not valid YAML: " + reason);
  }
}
