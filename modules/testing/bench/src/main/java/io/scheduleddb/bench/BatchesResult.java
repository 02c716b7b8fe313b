package io.scheduleddb.bench;

import java.util.Locale;

/// The result of the batch benchmark.
///
/// @param serverCpu the CPU time of all nodes, in seconds
record BatchesResult(int jobs, double seconds, double serverCpu) {
  double perSecond() {
    return jobs / seconds;
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "batches     %.0f jobs/s (%d in %.1f s)%n            CPU server %.1f s%n",
        perSecond(),
        jobs,
        seconds,
        serverCpu);
  }
}
