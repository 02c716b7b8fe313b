package io.scheduleddb.bench;

import java.util.Locale;

/// How late jobs were that came due one after the other, among many that wait.
///
/// @param rate jobs in a second
/// @param pending how many others were stored
/// @param serverCpu the processor time of all nodes, in seconds
/// @param memory what the leader holds in RAM while it makes the calls, in bytes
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
