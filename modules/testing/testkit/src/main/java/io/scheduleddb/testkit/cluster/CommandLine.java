package io.scheduleddb.testkit.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Runs short system commands. The exception for a failed command includes its output.
final class CommandLine {
  private CommandLine() {}

  /// Runs a command and returns its output. Throws [IllegalStateException] if it fails.
  static String run(String... words) {
    return run(List.of(words), "");
  }

  /// Runs a command with `input` as its standard input.
  static String run(List<String> words, String input) {
    Result result = result(words, input);
    if (result.status() != 0) {
      throw new IllegalStateException(
          String.join(" ", words) + " ended with " + result.status() + ": " + result.output());
    }
    return result.output();
  }

  /// Returns whether a command can be started and succeeds.
  static boolean succeeds(String... words) {
    try {
      return result(List.of(words), "").status() == 0;
    } catch (UncheckedIOException e) {
      return false;
    }
  }

  private record Result(int status, String output) {}

  /// Ignores interrupts while waiting, so that a cleanup always completes.
  private static Result result(List<String> words, String input) {
    try {
      Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
      try (var out = process.getOutputStream()) {
        out.write(input.getBytes(StandardCharsets.UTF_8));
      }
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Result(process.onExit().join().exitValue(), output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
