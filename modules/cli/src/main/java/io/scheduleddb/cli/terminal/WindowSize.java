package io.scheduleddb.cli.terminal;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;

/// Finds out whether one of this process's streams is a terminal, and how wide it is. The JDK can't
/// tell: `System.console()` also needs standard input to be a terminal, and has no width.
final class WindowSize {
  static final int OUT = 1;
  static final int ERR = 2;

  private static final int DEFAULT_COLUMNS = 80;

  private WindowSize() {}

  /// Returns the width in columns, or 0 if the stream isn't a terminal.
  static int columns(int descriptor, Map<String, String> environment) {
    String device = device(descriptor);
    if (!device.isEmpty() && !device.matches("/dev/(pts/.*|tty.*|console)")) {
      return 0;
    }
    OptionalInt measured = stty(descriptor);
    if (measured.isEmpty() && device.isEmpty()) {
      return 0;
    }
    String chosen = environment.getOrDefault("COLUMNS", "");
    if (chosen.matches("[1-9]\\d{0,3}")) {
      return Integer.parseInt(chosen);
    }
    return measured.orElse(0) > 0 ? measured.getAsInt() : DEFAULT_COLUMNS;
  }

  /// Returns the file behind a descriptor on Linux, which spares scripts the start of a process.
  /// Returns an empty string on other systems.
  private static String device(int descriptor) {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor)).toString();
    } catch (IOException | UnsupportedOperationException e) {
      return "";
    }
  }

  /// Runs `stty` on the stream, and reads its answer from the other one.
  private static OptionalInt stty(int descriptor) {
    boolean isOut = descriptor == OUT;
    ProcessBuilder command =
        new ProcessBuilder("/bin/sh", "-c", isOut ? "stty size <&1 >&2" : "stty size <&2 2>&1")
            .redirectOutput(isOut ? Redirect.INHERIT : Redirect.PIPE)
            .redirectError(isOut ? Redirect.PIPE : Redirect.INHERIT);
    try {
      Process process = command.start();
      try (var in = isOut ? process.getErrorStream() : process.getInputStream()) {
        String size = new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        return size.matches("\\d+ \\d{1,5}")
            ? OptionalInt.of(Integer.parseInt(size.substring(size.indexOf(' ') + 1)))
            : OptionalInt.empty();
      }
    } catch (IOException e) {
      return OptionalInt.empty();
    }
  }
}
