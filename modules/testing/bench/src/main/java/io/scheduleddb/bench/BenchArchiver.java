package io.scheduleddb.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Archives a cluster during a benchmark, and then measures the replay.
final class BenchArchiver implements AutoCloseable {
  private final BenchCluster cluster;
  private final Path folder = Files.createTempDirectory("archive");
  private final Path log = folder.resolve("output");
  private final Process process;

  BenchArchiver(BenchCluster cluster) throws IOException {
    this.cluster = cluster;
    process = cluster.leader().spawn(log, "backup", "--follow", "--output", folder.toString());
  }

  /// Returns the time of a whole `restore --check`, and the output, which counts the entries.
  String replay() throws IOException, InterruptedException {
    process.destroy();
    process.waitFor();
    long start = System.nanoTime();
    if (cluster.leader().spawn(log, "restore", "--check", folder.toString()).waitFor() != 0) {
      throw new IllegalStateException("the replay failed: " + Files.readString(log));
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    return "%n%sreplay of %d jobs: %.1f s%n"
        .formatted(Files.readString(log), cluster.completedJobs(), seconds);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    BenchCluster.deleteAll(folder);
  }
}
