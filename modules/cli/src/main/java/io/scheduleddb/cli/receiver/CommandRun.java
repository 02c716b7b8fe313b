package io.scheduleddb.cli.receiver;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/// The result of running a command.
///
/// @param exitCode 0 on success
/// @param output the end of its combined standard output and standard error
record CommandRun(int exitCode, String output) {
  /// The number of bytes of output to keep. The server stores only part of them in the history; the
  /// rest helps someone who calls the receiver by hand.
  private static final int TAIL_BYTES = 4_096;

  /// The exit code that shells use for a command that cannot be executed.
  private static final int NOT_STARTED = 126;

  /// The exit code that timeout(1) uses.
  private static final int TIMED_OUT = 124;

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
    String directory = command.directory();
    if (directory != null) {
      String home = builder.environment().getOrDefault("HOME", System.getProperty("user.home"));
      boolean inHome = directory.equals("~") || directory.startsWith("~/");
      builder.directory(new File(inHome ? home + directory.substring(1) : directory));
    }
    try {
      // The JDK closes a process's output when it exits, which would kill a command that runs in
      // the background. Like cron, cat reads until the last writer is done.
      List<Process> pipeline =
          ProcessBuilder.startPipeline(List.of(builder, new ProcessBuilder("cat")));
      Process process = pipeline.getFirst();
      try {
        // A command may write more than a pipe holds before it reads its input.
        Thread.startVirtualThread(() -> feed(process, command.input(variables)));
        AtomicBoolean killed = new AtomicBoolean();
        Duration timeout = command.timeout();
        if (timeout != null) {
          Thread.startVirtualThread(() -> killAfter(timeout, pipeline, killed));
        }
        String output = tail(pipeline.getLast().getInputStream());
        int exitCode = process.waitFor();
        return killed.get()
            ? new CommandRun(
                TIMED_OUT, output + "\nthe command exceeded its timeout and was killed")
            : new CommandRun(exitCode, output);
      } finally {
        process.descendants().forEach(ProcessHandle::destroy);
        pipeline.forEach(Process::destroy);
      }
    } catch (IOException e) {
      return new CommandRun(NOT_STARTED, String.valueOf(e.getMessage()));
    }
  }

  private static void killAfter(Duration timeout, List<Process> pipeline, AtomicBoolean killed) {
    Process process = pipeline.getFirst();
    long start = System.nanoTime();
    try {
      if (!process.waitFor(timeout)
          || !pipeline.getLast().waitFor(timeout.minusNanos(System.nanoTime() - start))) {
        killed.set(true);
        List<ProcessHandle> descendants = process.descendants().toList();
        // Unlike Process.destroyForcibly, this leaves the output open for reading.
        pipeline.forEach(each -> each.toHandle().destroyForcibly());
        descendants.forEach(ProcessHandle::destroyForcibly);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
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
