package io.scheduleddb.server.data;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the nodes on this machine by the locks on their data directories. It works only on Linux,
/// and sees only the processes that this user may inspect.
final class RunningNodes {
  private static final Pattern LOCK = Pattern.compile("POSIX +ADVISORY +WRITE +(\\d+) \\S+ 0 EOF");

  private RunningNodes() {}

  /// Returns the directories in which other processes have a file named `lock` open.
  static Stream<Path> directories() {
    try {
      return LOCK.matcher(Files.readString(Path.of("/proc/locks")))
          .results()
          .map(lock -> Long.parseLong(lock.group(1)))
          .filter(pid -> pid != ProcessHandle.current().pid())
          .distinct()
          .flatMap(pid -> Stream.ofNullable(new File("/proc/" + pid + "/fd").listFiles()))
          .flatMap(Stream::of)
          .flatMap(RunningNodes::lockedDirectory);
    } catch (IOException e) {
      return Stream.empty();
    }
  }

  private static Stream<Path> lockedDirectory(File descriptor) {
    try {
      Path file = Files.readSymbolicLink(descriptor.toPath());
      return Stream.ofNullable(file.endsWith("lock") ? file.getParent() : null);
    } catch (IOException e) {
      return Stream.empty(); // It has been closed.
    }
  }
}
