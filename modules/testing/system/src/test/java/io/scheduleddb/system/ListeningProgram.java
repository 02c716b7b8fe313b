package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.monitoring.MonitoringFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;

/// A running server program that the manual shows or configures.
final class ListeningProgram implements AutoCloseable {
  private final Process process;
  private final Path output;

  private ListeningProgram(Process process, Path output) {
    this.process = process;
    this.output = output;
  }

  /// Starts the program and waits until it accepts connections.
  ///
  /// @param output the file for its output
  static ListeningProgram start(ProcessBuilder command, Path output, int port) throws Exception {
    command.redirectErrorStream(true).redirectOutput(output.toFile());
    ListeningProgram program = new ListeningProgram(command.start(), output);
    try {
      Await.LONG.until(
          "the program listens on port " + port, () -> accepts(port) || !program.process.isAlive());
      assertTrue(program.process.isAlive(), program::output);
      return program;
    } catch (Exception | Error e) {
      program.close();
      throw e;
    }
  }

  private static boolean accepts(int port) {
    try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /// Returns its output so far.
  String output() {
    return MonitoringFiles.text(output);
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroy);
    process.destroy();
    process.onExit().join();
  }
}
