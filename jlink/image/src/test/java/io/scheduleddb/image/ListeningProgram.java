package io.scheduleddb.image;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.monitoring.MonitoringFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;

/// A program that the manual shows or configures, while it listens on a port.
final class ListeningProgram implements AutoCloseable {
  private final Process process;
  private final Path output;

  private ListeningProgram(Process process, Path output) {
    this.process = process;
    this.output = output;
  }

  /// Returns when it takes connections.
  ///
  /// @param output where it writes
  static ListeningProgram start(ProcessBuilder command, Path output, int port) throws Exception {
    command.redirectErrorStream(true).redirectOutput(output.toFile());
    ListeningProgram program = new ListeningProgram(command.start(), output);
    try {
      NodeUnderTest.until(() -> accepts(port) || !program.process.isAlive());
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

  /// What it has written so far.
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
