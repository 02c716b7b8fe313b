package io.scheduleddb.bench;

import java.util.Locale;

/// The result of a burst of jobs that were due at one instant.
///
/// @param serverCpu the CPU time of all nodes, in seconds
/// @param leaderCpu the CPU time of the leader, in seconds
record BurstResult(Arrivals arrivals, int jobs, double serverCpu, double leaderCpu) {

  /// Returns the rate between the first and the last delivery.
  double perSecond() {
    return (arrivals.count() - 1) / Math.max(arrivals.spanSeconds(), 1e-6);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "deliveries  %.0f/s from first to last (%d jobs due at once), first after %.1f ms%n"
            + "            %s%n            CPU server %.1f s, of that the leader %.1f s%n",
        perSecond(),
        jobs,
        arrivals.firstLatenessMicros() / 1e3,
        arrivals.faults(),
        serverCpu,
        leaderCpu);
  }
}
