package io.scheduleddb.bench;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A program that responds to each line of input with a line of output. It keeps running between
/// the rounds of a benchmark, and so stays warm.
final class PeerProcess implements AutoCloseable {
  private final Process process;

  private PeerProcess(List<String> command) throws IOException {
    process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  /// Starts a main class from this module's tests, which have the client and the peers as
  /// dependencies.
  static PeerProcess java(String mainClass, String... arguments) throws IOException {
    String java = ProcessHandle.current().info().command().orElseThrow();
    return java(List.of(java, "-XX:+UseSerialGC", "-Xmx256m"), mainClass, arguments);
  }

  /// Starts such a class with the runtime and the modules of an image, which take precedence over
  /// the class path.
  static PeerProcess inImage(Path image, String mainClass, String... arguments) throws IOException {
    return java(
        List.of(
            image + "/bin/java",
            "@" + image + "/lib/scheduled-db.options",
            "-Xmx512m",
            "-Dorg.sqlite.lib.path=" + image + "/lib",
            "-Dorg.sqlite.lib.name=libsqlitejdbc.so",
            "--add-modules=ALL-SYSTEM"),
        mainClass,
        arguments);
  }

  private static PeerProcess java(List<String> jvm, String mainClass, String... arguments)
      throws IOException {
    List<String> command = new ArrayList<>(jvm);
    command.addAll(
        List.of("-Dslf4j.internal.verbosity=ERROR", "-cp", System.getProperty("bench.peer")));
    command.add("io.scheduleddb.bench.peer." + mainClass);
    command.addAll(List.of(arguments));
    return new PeerProcess(command);
  }

  /// Starts the Node.js client for a node or for Redis.
  static PeerProcess node(String url) throws IOException {
    return new PeerProcess(List.of("node", "modules/testing/bench/node/workloads.mjs", url));
  }

  /// Starts the Node.js client of [EverydayScenario].
  static PeerProcess everyday(String system, List<String> urls, String... arguments)
      throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "node", "modules/testing/bench/node/everyday.mjs", system, String.join(",", urls)));
    command.addAll(List.of(arguments));
    return new PeerProcess(command);
  }

  /// Starts a module from this module's directory `python`.
  static PeerProcess python(String module, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("python3", "-m", module));
    command.addAll(List.of(arguments));
    return new PeerProcess(command);
  }

  /// Sends a command, and waits for its response.
  String ask(String name, int... numbers) throws IOException {
    Writer input = process.outputWriter(StandardCharsets.UTF_8).append(name);
    for (int number : numbers) {
      input.write(" " + number);
    }
    input.append('\n').flush();
    String response = process.inputReader(StandardCharsets.UTF_8).readLine();
    if (response == null) {
      throw new IllegalStateException("the measuring program exited during " + name);
    }
    return response;
  }

  CpuTime cpu() {
    return CpuTime.of(List.of(process.pid()));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
