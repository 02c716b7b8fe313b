package io.scheduleddb.sdk.compatibility;

import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// The process of a [Program]. It runs one worker per queue, so that scenarios can share it.
///
/// It reads the commands `start QUEUE SHUTDOWN_SECONDS PREFETCH` and `stop QUEUE` from its standard
/// input. It prints `[stopping QUEUE]` once a shutdown has begun, and `[stopped QUEUE]` when it has
/// ended.
final class HostProcess implements AutoCloseable {
  private static final int SHOWN_CHARACTERS = 2000;

  private final Path output;
  private final Process process;

  HostProcess(Program program, String node, Path folder) throws IOException {
    output = Files.createTempFile(folder, program.language(), ".log");
    var builder = new ProcessBuilder(program.command());
    builder.environment().put("SCHEDULED_DB_URL", node);
    process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
  }

  void startWorker(String queue, int shutdownSeconds, int prefetch) throws IOException {
    send("start " + queue + " " + shutdownSeconds + " " + prefetch);
  }

  void stopWorker(String queue) throws IOException {
    send("stop " + queue);
  }

  /// Waits until the first worker of this queue is `stopping` or `stopped`.
  void awaitWorker(String queue, String state) throws IOException {
    String line = "[" + state + " " + queue + "]";
    Await.LONG.until("the process prints " + line, () -> output().contains(line));
  }

  String lastOutput() throws IOException {
    String all = output();
    return all.substring(Math.max(0, all.length() - SHOWN_CHARACTERS));
  }

  private String output() throws IOException {
    return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
  }

  private synchronized void send(String command) throws IOException {
    process.outputWriter(StandardCharsets.UTF_8).append(command).append('\n').flush();
  }

  /// Kills the process.
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
