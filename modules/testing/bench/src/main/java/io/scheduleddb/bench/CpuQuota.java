package io.scheduleddb.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Limits the CPU of processes with cgroups v1 or v2, like a Kubernetes limit. Requires root.
final class CpuQuota implements LimitedNetwork.Limit {
  private static final int PERIOD_MICROS = 100_000;

  private final List<Path> groups = new ArrayList<>();

  private final int percent;

  /// @param percent the percentage of one CPU per machine
  CpuQuota(int percent) {
    this.percent = percent;
  }

  /// Applies a quota to each machine.
  ///
  /// @param machines groups of processes that each share one quota
  /// @param percent the percentage of one CPU per machine
  static CpuQuota of(List<List<Long>> machines, int percent) throws IOException {
    CpuQuota quota = new CpuQuota(percent);
    for (List<Long> processes : machines) {
      Path members = quota.addGroup();
      for (long process : processes) {
        Files.writeString(members, Long.toString(process));
      }
    }
    return quota;
  }

  @Override
  public Path addGroup() throws IOException {
    Path group = LimitedNetwork.createGroup("cpu");
    groups.add(group);
    write(group, true);
    return group.resolve("cgroup.procs");
  }

  /// Enforces or lifts the quotas.
  void enforce(boolean enforced) throws IOException {
    for (Path group : groups) {
      write(group, enforced);
    }
  }

  private void write(Path group, boolean enforced) throws IOException {
    String micros = Integer.toString(PERIOD_MICROS / 100 * percent);
    if (LimitedNetwork.UNIFIED) {
      Files.writeString(
          group.resolve("cpu.max"), (enforced ? micros : "max") + " " + PERIOD_MICROS);
    } else {
      Files.writeString(group.resolve("cpu.cfs_period_us"), Integer.toString(PERIOD_MICROS));
      Files.writeString(group.resolve("cpu.cfs_quota_us"), enforced ? micros : "-1");
    }
  }

  @Override
  public void close() {
    groups.forEach(group -> group.toFile().delete());
  }
}
