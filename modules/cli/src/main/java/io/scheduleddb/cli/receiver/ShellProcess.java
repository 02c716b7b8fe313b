package io.scheduleddb.cli.receiver;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Prepares a shell process that receives its command line, directory and variables in UTF-8.
///
/// The JDK replaces each character that the locale lacks with `?`, which a shell takes for a
/// wildcard, and services often run in a locale that has only ASCII. Text that isn't ASCII is
/// therefore passed in octal escapes to `/bin/sh`, which decodes it and then becomes the shell.
final class ShellProcess {
  /// The `x` protects trailing newlines from the command substitution.
  private static final String DECODE =
      "decode() { _decoded=$(printf %bx \"$1\"); _decoded=${_decoded%x}; }\n";

  private ShellProcess() {}

  /// Sets the command of `builder`, and adds to its environment.
  static ProcessBuilder prepare(
      ProcessBuilder builder,
      String shell,
      String commandLine,
      @Nullable String directory,
      Map<String, String> variables)
      throws IOException {
    StringBuilder script = new StringBuilder();
    variables.forEach((name, value) -> {
      boolean needsDecoding = !isAscii(value) && name.matches("[A-Za-z_]\\w*");
      builder.environment().put(name, needsDecoding ? escaped(value) : value);
      if (needsDecoding) {
        script.append("decode \"$").append(name).append("\"; ").append(name).append("=$_decoded\n");
      }
    });
    String escapedDirectory = "";
    if (directory != null && isAscii(directory)) {
      File file = new File(directory);
      if (!file.isDirectory()) {
        throw new IOException(
            "the directory \"" + directory + (file.exists() ? "\" is a file" : "\" doesn't exist"));
      }
      builder.directory(file);
    } else if (directory != null) {
      escapedDirectory = escaped(directory);
      script.append("decode \"$3\"; CDPATH= cd -- \"$_decoded\" || exit 126\n");
    }
    if (script.isEmpty() && isAscii(commandLine)) {
      return builder.command(shell, "-c", commandLine);
    }
    script.insert(0, DECODE).append("decode \"$2\"; exec \"$1\" -c \"$_decoded\"");
    return builder.command(
        "/bin/sh", "-c", script.toString(), "sh", shell, escaped(commandLine), escapedDirectory);
  }

  private static boolean isAscii(String text) {
    return text.chars().allMatch(c -> c < 0x80);
  }

  private static String escaped(String text) {
    StringBuilder escaped = new StringBuilder();
    for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
      if (each < 0 || each == '\\') {
        escaped.append("\\0").append(Integer.toOctalString(each & 0xff));
      } else {
        escaped.append((char) each);
      }
    }
    return escaped.toString();
  }
}
