package io.scheduleddb.web.observe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Measures how long the process's threads have waited for a CPU, as reported by Linux. Threads
/// wait when the CPUs are busy or the process has reached its CPU limit. This distinguishes an
/// overloaded node from one that is waiting for slow receivers. Thread-safe.
final class CpuWait {
  private final Path threads;

  /// Each thread's wait time at the last sample, in nanoseconds.
  private Map<String, Long> seen = new HashMap<>();

  private long total;

  /// @param threads the directory that has a subdirectory for each thread
  CpuWait(Path threads) {
    this.threads = threads;
  }

  static CpuWait ofThis() {
    return new CpuWait(Path.of("/proc/self/task"));
  }

  /// Returns whether the kernel reports wait times.
  synchronized boolean isKnown() {
    seconds();
    return !seen.isEmpty();
  }

  /// Returns the total wait time since the process started. For a thread that has exited, any wait
  /// after its last sample is missing.
  synchronized long seconds() {
    Map<String, Long> now = new HashMap<>();
    for (Path thread : folders()) {
      long waited = waited(thread);
      if (waited >= 0) {
        String id = thread.getFileName().toString();
        long before = seen.getOrDefault(id, 0L);
        // A lower value means that a new thread has reused the ID.
        total += waited < before ? waited : waited - before;
        now.put(id, waited);
      }
    }
    seen = now;
    return total / 1_000_000_000;
  }

  private List<Path> folders() {
    try (Stream<Path> folders = Files.list(threads)) {
      return folders.toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  /// Returns the second field of `schedstat`, or -1 if the thread has exited or the kernel doesn't
  /// report it.
  private static long waited(Path thread) {
    try {
      return Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", 3)[1]);
    } catch (IOException e) {
      return -1;
    }
  }
}
