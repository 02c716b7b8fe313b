package io.scheduleddb.bench;

import java.util.Locale;

/// The lateness of evenly spaced jobs among many pending ones.
///
/// @param rate jobs per second
/// @param pending the number of other stored jobs
/// @param serverCpu the CPU time of all nodes, in seconds
/// @param memory the leader's resident memory during the calls, in bytes
record LatenessResult(
    Arrivals arrivals, int jobs, int rate, int pending, double serverCpu, long memory) {

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "lateness    %s (%d jobs at %d/s, %d others pending)%n            %s%n"
            + "            CPU server %.1f s, memory %d MB%n",
        arrivals.lateness().millis(),
        jobs,
        rate,
        pending,
        arrivals.faults(),
        serverCpu,
        memory / 1_000_000);
  }
}
