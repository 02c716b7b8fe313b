package io.scheduleddb.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Limits the memory of nodes with cgroups v1 or v2, like a Kubernetes limit. The limit includes
/// the page cache. Requires root.
final class MemoryLimit implements LimitedNetwork.Limit {
  private final long mebibytes;
  private final List<Path> groups = new ArrayList<>();

  MemoryLimit(long mebibytes) {
    this.mebibytes = mebibytes;
  }

  @Override
  public Path addGroup() throws IOException {
    Path group = LimitedNetwork.createGroup("memory");
    groups.add(group);
    String file = LimitedNetwork.UNIFIED ? "memory.max" : "memory.limit_in_bytes";
    Files.writeString(group.resolve(file), Long.toString(mebibytes << 20));
    return group.resolve("cgroup.procs");
  }

  @Override
  public void close() {
    groups.forEach(group -> group.toFile().delete());
  }
}
