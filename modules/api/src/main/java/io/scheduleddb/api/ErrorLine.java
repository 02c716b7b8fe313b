package io.scheduleddb.api;

import java.util.List;
import java.util.regex.Pattern;

/// Finds the line of a failed command's output that states the error.
public final class ErrorLine {
  /// The lines with which a trace of Node.js, Java or Go can end.
  private static final Pattern TRACE_END =
      Pattern.compile(
          "\\s++(at |\\.\\.\\. \\d|\\S+\\.(go|s):\\d)|Node\\.js v\\d|\\(Use `node |exit status \\d++$|}$");

  private static final Pattern HEADING =
      Pattern.compile(
          "Exception in thread |Caused by: |panic: |fatal error: |\\[?[\\w.$]*(Error|Exception)(:| \\[|$)");

  /// Python prints the message after the frames, and it can have several lines.
  private static final int MAX_PYTHON_MESSAGE_LINES = 6;

  private ErrorLine() {}

  /// Returns the heading of the stack trace with which the output ends, or else its last line.
  public static String of(String output) {
    List<String> lastFirst = output.lines().filter(line -> !line.isBlank()).toList().reversed();
    if (lastFirst.isEmpty()) {
      return "";
    }
    String last = lastFirst.getFirst();
    if (!TRACE_END.matcher(last).lookingAt()) {
      return pythonMessageOrLast(lastFirst).strip();
    }
    return lastFirst.stream()
        .filter(line -> HEADING.matcher(line).lookingAt())
        .findFirst()
        .or(() ->
            lastFirst.stream().filter(line -> !TRACE_END.matcher(line).lookingAt()).findFirst())
        .orElse(last)
        .strip();
  }

  private static String pythonMessageOrLast(List<String> lastFirst) {
    String message = lastFirst.getFirst();
    for (int i = 0; i < lastFirst.size(); i++) {
      String line = lastFirst.get(i);
      if (line.startsWith("  File \"")) {
        return message;
      }
      if (!line.startsWith(" ")) {
        if (i >= MAX_PYTHON_MESSAGE_LINES) {
          break;
        }
        message = line;
      }
    }
    return lastFirst.getFirst();
  }
}
