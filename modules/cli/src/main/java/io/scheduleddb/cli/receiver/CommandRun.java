package io.scheduleddb.cli.receiver;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// The result of running a command.
///
/// @param exitCode 0 on success
/// @param output the end of its combined standard output and standard error
record CommandRun(int exitCode, String output) {
  /// The number of bytes of output to keep. The server stores fewer; the rest is for direct
  /// callers.
  private static final int TAIL_BYTES = 4_096;

  /// The exit code that shells use for a command that cannot be executed.
  private static final int NOT_STARTED = 126;

  /// Runs a command and waits for it to exit.
  ///
  /// @param variables environment variables in addition to the command's own
  static CommandRun of(ListedCommand command, Map<String, String> variables)
      throws InterruptedException {
    String shell = command.environment().getOrDefault("SHELL", "/bin/sh");
    ProcessBuilder builder =
        new ProcessBuilder(shell, "-c", command.run()).redirectErrorStream(true);
    builder.environment().putAll(command.environment());
    builder.environment().putAll(variables);
    if (command.directory() != null) {
      builder.directory(new File(command.directory()));
    }
    try {
      Process process = builder.start();
      try {
        feed(process, command.input());
        String output = tail(process.getInputStream());
        return new CommandRun(process.waitFor(), output);
      } finally {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
      }
    } catch (IOException e) {
      return new CommandRun(NOT_STARTED, String.valueOf(e.getMessage()));
    }
  }

  /// Writes the input and closes the stream, whether or not the command reads it.
  private static void feed(Process process, String input) {
    try (OutputStream out = process.getOutputStream()) {
      out.write(input.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      // The command has exited or stopped reading.
    }
  }

  /// Reads a stream of any length and returns its last part.
  private static String tail(InputStream in) throws IOException {
    byte[] buffer = new byte[2 * TAIL_BYTES];
    int length = 0;
    for (int read; (read = in.read(buffer, length, buffer.length - length)) >= 0; ) {
      length += read;
      if (length == buffer.length) {
        System.arraycopy(buffer, TAIL_BYTES, buffer, 0, TAIL_BYTES);
        length = TAIL_BYTES;
      }
    }
    int from = Math.max(0, length - TAIL_BYTES);
    return new String(buffer, from, length - from, StandardCharsets.UTF_8);
  }
}
