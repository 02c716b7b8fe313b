package io.scheduleddb.web.observe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/// Process metrics from Linux, named as in the official Prometheus clients where possible. A gauge
/// is NaN if the system doesn't provide its value.
public final class ProcessMeters {
  private static final Path PROC = Path.of("/proc/self");

  private ProcessMeters() {}

  public static void register(MeterFactory meterFactory) {
    register(meterFactory, CpuWait.ofThis());
  }

  static void register(MeterFactory meterFactory, CpuWait wait) {
    ProcessHandle process = ProcessHandle.current();
    double start = process.info().startInstant().map(Instant::toEpochMilli).orElse(0L) / 1000.0;
    meterFactory.gauge(
        "process_start_time_seconds", "Process start time, in seconds since 1970", () -> start);
    meterFactory.counter(
        "process_cpu_seconds",
        "CPU time of the process, in whole seconds",
        () -> process.info().totalCpuDuration().map(Duration::toSeconds).orElse(0L));
    if (wait.isKnown()) {
      meterFactory.counter(
          "process_cpu_wait_seconds",
          "Time that threads have waited for a CPU, in whole seconds",
          wait::seconds);
    }
    meterFactory.gauge(
        "process_resident_memory_bytes",
        "Resident memory of the process",
        () -> 1024 * number("status", "VmRSS:"));
    meterFactory.gauge("process_open_fds", "Open file descriptors", ProcessMeters::openFiles);
    meterFactory.gauge(
        "process_max_fds",
        "Maximum number of open file descriptors",
        () -> number("limits", "Max open files"));
  }

  /// Returns the first number after `label` in a file under `/proc/self`, or NaN if there is none.
  private static double number(String file, String label) {
    try (Stream<String> lines = Files.lines(PROC.resolve(file))) {
      return lines
          .filter(line -> line.startsWith(label))
          .map(line -> line.substring(label.length()).strip().split("\\s+", 2)[0])
          .filter(text -> text.matches("\\d+"))
          .mapToDouble(Double::parseDouble)
          .findFirst()
          .orElse(Double.NaN);
    } catch (IOException e) {
      return Double.NaN;
    }
  }

  /// Counts the open file descriptors, excluding the one that is opened to list them.
  private static double openFiles() {
    try (Stream<Path> files = Files.list(PROC.resolve("fd"))) {
      return files.count() - 1;
    } catch (IOException e) {
      return Double.NaN;
    }
  }
}
