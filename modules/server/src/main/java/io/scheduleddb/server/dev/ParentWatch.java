package io.scheduleddb.server.dev;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// Ends this process when its parent exits for any reason. The exit is detected when the pipe to
/// standard input closes. If standard input is a terminal, a file or `/dev/null`, it isn't watched,
/// so a node can also be started manually or in the background.
final class ParentWatch {
  private static final Path INPUT = Path.of("/proc/self/fd/0");

  private ParentWatch() {}

  /// Watches on the thread `parent-watch`, if standard input is a pipe or a socket.
  ///
  /// @param always whether to watch any input, since only Linux shows whether it is a pipe
  static void start(boolean always, Runnable end) {
    if (always || isPipe()) {
      Thread.ofPlatform().name("parent-watch").daemon().start(() -> watch(System.in, end));
    }
  }

  private static boolean isPipe() {
    try {
      String target = Files.readSymbolicLink(INPUT).toString();
      return target.startsWith("pipe:") || target.startsWith("socket:");
    } catch (IOException e) {
      return false;
    }
  }

  private static void watch(InputStream input, Runnable end) {
    try {
      while (input.read() >= 0) {
        // Input is discarded.
      }
    } catch (IOException e) {
      // Treat a read error as the end of input.
    }
    end.run();
  }
}
