package io.scheduleddb.cli.work;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The default name of a worker. Shells don't export `HOSTNAME`, and a DNS lookup can be slow.
final class WorkerName {
  private WorkerName() {}

  static String ofThisProcess() {
    String host;
    try {
      host = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    } catch (IOException e) {
      host = "worker";
    }
    return host + "-" + ProcessHandle.current().pid();
  }
}
