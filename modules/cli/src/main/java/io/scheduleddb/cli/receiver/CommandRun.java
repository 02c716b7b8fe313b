package io.scheduleddb.cli.receiver;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The result of running a command.
///
/// @param exitCode 0 on success
/// @param output the end of its combined standard output and standard error
record CommandRun(int exitCode, String output) {
  /// A script that relays the command's output to the receiver. The JDK closes a process's output
  /// when the process exits, which would kill a background process at its next write. In contrast,
  /// `cat` reads until the last writer is done. If the receiver stops first, the second `cat`
  /// discards the remaining output.
  private static final String RELAY = "cat; exec cat >/dev/null";

  /// The exit code that shells use for a command that cannot be executed.
  private static final int NOT_STARTED = 126;

  /// The exit code that timeout(1) uses.
  private static final int TIMED_OUT = 124;

  /// Runs a command and waits for its shell to exit. Background processes keep running.
  ///
  /// @param variables environment variables in addition to the command's own
  static CommandRun of(ListedCommand command, Map<String, String> variables)
      throws InterruptedException {
    try {
      ProcessBuilder builder =
          command.processBuilder(List.of(), variables).redirectErrorStream(true);
      ProcessBuilder relay =
          new ProcessBuilder("/bin/sh", "-c", RELAY).redirectError(ProcessBuilder.Redirect.DISCARD);
      List<Process> pipeline = ProcessBuilder.startPipeline(List.of(builder, relay));
      Process process = pipeline.getFirst();
      CommandOutput output = new CommandOutput(pipeline.getLast().getInputStream());
      try {
        // A command may write more than a pipe holds before it reads its input.
        Thread.startVirtualThread(() -> feed(process, command.input(variables)));
        Duration timeout = command.timeout();
        if (timeout != null && !process.waitFor(timeout)) {
          List<ProcessHandle> descendants = process.descendants().toList();
          process.toHandle().destroyForcibly();
          descendants.forEach(ProcessHandle::destroyForcibly);
          return new CommandRun(
              TIMED_OUT, output.afterExit() + "\nthe command exceeded its timeout and was killed");
        }
        int exitCode = process.waitFor();
        return new CommandRun(exitCode, output.afterExit());
      } finally {
        if (process.isAlive()) {
          process.descendants().forEach(ProcessHandle::destroy);
          process.toHandle().destroy();
        }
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
}
