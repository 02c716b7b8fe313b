package io.scheduleddb.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Runs a measuring program in a process of its own, and returns what it prints.
final class PeerProcess {
  private PeerProcess() {}

  /// Runs a main class from this module's tests, which have the client and the peers as
  /// dependencies.
  static String java(String mainClass, Object... arguments)
      throws IOException, InterruptedException {
    return run(
        List.of(
            ProcessHandle.current().info().command().orElseThrow(),
            "-XX:+UseSerialGC",
            "-Xmx256m",
            "-Dslf4j.internal.verbosity=ERROR",
            "-cp",
            System.getProperty("bench.peer"),
            "io.scheduleddb.bench.peer." + mainClass),
        arguments);
  }

  /// Runs a script from this module's `node` directory.
  static String node(String script, Object... arguments) throws IOException, InterruptedException {
    return run(List.of("node", "modules/testing/bench/node/" + script), arguments);
  }

  private static String run(List<String> program, Object... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(program);
    List.of(arguments).forEach(argument -> command.add(argument.toString()));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IllegalStateException(program.getLast() + " failed: " + output);
    }
    return output.strip();
  }
}
