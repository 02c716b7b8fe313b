package io.scheduleddb.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Limits the CPU of processes with cgroups v1 or v2, like a Kubernetes limit. Requires root.
final class CpuQuota implements AutoCloseable {
  private static final Path ROOT = Path.of("/sys/fs/cgroup");
  private static final int PERIOD_MICROS = 100_000;

  private final List<Path> groups = new ArrayList<>();

  private CpuQuota() {}

  /// Applies a quota to each machine.
  ///
  /// @param machines groups of processes that each share one quota
  /// @param percent the percentage of one CPU per machine
  static CpuQuota of(List<List<Long>> machines, int percent) throws IOException {
    CpuQuota quota = new CpuQuota();
    boolean unified = Files.exists(ROOT.resolve("cgroup.controllers"));
    int micros = PERIOD_MICROS / 100 * percent;
    for (List<Long> processes : machines) {
      Path parent = unified ? ROOT : ROOT.resolve("cpu");
      Path group =
          Files.createDirectory(parent.resolve("scheduled-db-bench-" + processes.getFirst()));
      quota.groups.add(group);
      if (unified) {
        Files.writeString(group.resolve("cpu.max"), micros + " " + PERIOD_MICROS);
      } else {
        Files.writeString(group.resolve("cpu.cfs_period_us"), Integer.toString(PERIOD_MICROS));
        Files.writeString(group.resolve("cpu.cfs_quota_us"), Integer.toString(micros));
      }
      for (long process : processes) {
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(process));
      }
    }
    return quota;
  }

  /// Removes the cgroups. Call it after the processes have exited.
  @Override
  public void close() {
    groups.forEach(group -> group.toFile().delete());
  }
}
