package io.scheduleddb.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// Measures the user and system CPU time of processes, from Linux's `/proc/<pid>/stat`.
final class CpuTime {
  /// Linux reports 100 ticks per second to programs, regardless of the kernel's tick rate.
  private static final double TICKS_PER_SECOND = 100;

  /// The positions of `utime` and `cutime` after the process name. The system time follows each.
  private static final int OWN_TIME = 11;

  private static final int ENDED_CHILDREN_TIME = 13;

  private final List<Long> processes;
  private final ToDoubleFunction<Long> secondsOf;
  private final double start;

  private CpuTime(List<Long> processes, ToDoubleFunction<Long> secondsOf) {
    this.processes = processes;
    this.secondsOf = secondsOf;
    this.start = total();
  }

  static CpuTime of(List<Long> processes) {
    return new CpuTime(processes, process -> read(process, OWN_TIME));
  }

  /// Also measures single-threaded child processes, including those that start or end meanwhile.
  static CpuTime withChildren(List<Long> processes) {
    return new CpuTime(processes, CpuTime::readWithChildren);
  }

  static CpuTime ofThis() {
    return of(List.of(ProcessHandle.current().pid()));
  }

  /// Returns the CPU seconds used since this object was created.
  double seconds() {
    return total() - start;
  }

  private double total() {
    return processes.stream().mapToDouble(secondsOf).sum();
  }

  private static double readWithChildren(long process) {
    double sum = read(process, OWN_TIME);
    for (ProcessHandle child : ProcessHandle.of(process).orElseThrow().children().toList()) {
      try {
        // Ticks are too coarse for many processes that each do little.
        String text = Files.readString(Path.of("/proc", Long.toString(child.pid()), "schedstat"));
        sum += Long.parseLong(text.split(" ", -1)[0]) / 1e9;
      } catch (IOException _) {
        // The child has just ended, so its parent reports its time.
      }
    }
    return sum + read(process, ENDED_CHILDREN_TIME);
  }

  private static double read(long process, int field) {
    try {
      String text = Files.readString(Path.of("/proc", Long.toString(process), "stat"));
      String[] fields = text.substring(text.lastIndexOf(')') + 2).split(" ", -1);
      return (Long.parseLong(fields[field]) + Long.parseLong(fields[field + 1])) / TICKS_PER_SECOND;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
