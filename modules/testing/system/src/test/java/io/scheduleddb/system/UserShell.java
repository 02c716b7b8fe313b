package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.IMAGE;

import java.nio.file.Path;

/// A user's shell, with `scheduled-db` on the path and configured for the node.
final class UserShell {
  private UserShell() {}

  /// Returns a shell that runs `commands` against the node at the URL `node`.
  static ProcessBuilder of(String commands, Path folder, String node) {
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", commands).directory(folder.toFile());
    shell.environment().put("SCHEDULED_DB_URL", node);
    shell.environment().merge("PATH", IMAGE.resolve("bin") + ":", (path, bin) -> bin + path);
    return shell;
  }
}
