package io.scheduleddb.bench;

import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Divides the CPU time and the wake-ups of a cluster by thread name, from Linux's `/proc`. Other
/// load on the machine barely changes the number of wake-ups. Threads that have ended are missing.
final class ThreadProfile {
  private static final String WAKE_UPS = "voluntary_ctxt_switches:";

  private final BenchCluster nodes;
  private final Map<Path, Usage> start;

  private record Usage(String group, long nanos, long wakeUps) {
    Usage plus(Usage other) {
      return new Usage(group, nanos + other.nanos, wakeUps + other.wakeUps);
    }
  }

  ThreadProfile(BenchCluster nodes) {
    this.nodes = nodes;
    start = read(nodes);
  }

  /// Formats the usage since this object was created, divided by `count`. The followers are summed.
  String per(int count) {
    Map<String, Usage> groups = new HashMap<>();
    read(nodes)
        .forEach((task, now) -> {
          Usage before = start.getOrDefault(task, new Usage("", 0, 0));
          long nanos = now.nanos - before.nanos;
          long wakeUps = now.wakeUps - before.wakeUps;
          for (String group : List.of(now.group, "total")) {
            groups.merge(group, new Usage(group, nanos, wakeUps), Usage::plus);
          }
        });
    StringBuilder text = new StringBuilder();
    groups.values().stream()
        .filter(usage -> usage.wakeUps > 0)
        .sorted(Comparator.comparingLong(Usage::nanos).reversed())
        .forEach(usage ->
            text.append(
                String.format(
                    Locale.ROOT,
                    "  %-26s %7.0f µs %7.2f wake-ups%n",
                    usage.group,
                    usage.nanos / 1e3 / count,
                    usage.wakeUps / (double) count)));
    return text.toString();
  }

  private static Map<Path, Usage> read(BenchCluster nodes) {
    Map<Path, Usage> threads = new HashMap<>();
    for (ServerProcess node : nodes.cluster().nodes()) {
      String role = node.equals(nodes.leader()) ? "leader " : "followers ";
      try (DirectoryStream<Path> tasks =
          Files.newDirectoryStream(Path.of("/proc", node.pid() + "", "task"))) {
        tasks.forEach(task -> add(threads, role, task));
      } catch (IOException e) {
        throw new IllegalStateException(node.node() + " has ended", e);
      }
    }
    return threads;
  }

  private static void add(Map<Path, Usage> threads, String role, Path task) {
    try {
      String name = Files.readString(task.resolve("comm")).strip().replaceAll("\\d+", "");
      long nanos = Long.parseLong(Files.readString(task.resolve("schedstat")).split(" ", -1)[0]);
      long wakeUps =
          Files.readAllLines(task.resolve("status")).stream()
              .filter(line -> line.startsWith(WAKE_UPS))
              .mapToLong(line -> Long.parseLong(line.substring(WAKE_UPS.length()).strip()))
              .sum();
      threads.put(task, new Usage(role + name, nanos, wakeUps));
    } catch (IOException _) {
      // The thread has just ended.
    }
  }
}
