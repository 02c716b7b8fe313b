package io.scheduleddb.bench.peer;

import java.util.Arrays;

/// The other end of a `PeerProcess`.
final class CommandLoop {
  /// Runs a command and returns its response.
  @FunctionalInterface
  interface Handler {
    String run(String name, int[] numbers) throws InterruptedException;
  }

  private CommandLoop() {}

  /// Responds to each line of input. The process exits at the end of the input, or if any thread
  /// fails.
  static void serve(Handler handler) throws InterruptedException {
    Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> {
      thrown.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    for (String line = IO.readln(); line != null; line = IO.readln()) {
      String[] words = line.split(" ", -1);
      IO.println(
          handler.run(
              words[0], Arrays.stream(words).skip(1).mapToInt(Integer::parseInt).toArray()));
    }
    Runtime.getRuntime().halt(0);
  }
}
