package io.scheduleddb.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Measures the user and system CPU time of processes, from Linux's `/proc/<pid>/stat`.
final class CpuTime {
  /// Linux reports 100 ticks per second to programs, regardless of the kernel's tick rate.
  private static final double TICKS_PER_SECOND = 100;

  private final List<Long> processes;
  private final double start;

  private CpuTime(List<Long> processes) {
    this.processes = processes;
    this.start = total();
  }

  static CpuTime of(List<Long> processes) {
    return new CpuTime(processes);
  }

  static CpuTime ofThis() {
    return new CpuTime(List.of(ProcessHandle.current().pid()));
  }

  /// Returns the CPU seconds used since this object was created.
  double seconds() {
    return total() - start;
  }

  private double total() {
    return processes.stream().mapToDouble(CpuTime::total).sum();
  }

  private static double total(long process) {
    try {
      String text = Files.readString(Path.of("/proc", Long.toString(process), "stat"));
      String[] fields = text.substring(text.lastIndexOf(')') + 2).split(" ", -1);
      return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
