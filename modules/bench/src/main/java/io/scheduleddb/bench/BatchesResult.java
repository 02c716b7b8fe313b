package io.scheduleddb.bench;

import java.util.Locale;

/// How fast jobs were stored in batches.
///
/// @param serverCpu what all nodes used, in seconds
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
