package io.scheduleddb.bench;

import java.util.Locale;

/// The lateness and cost of recurring jobs that become due one after another.
///
/// @param rate executions per second
/// @param serverCpu the CPU time of all nodes, in seconds
record RecurringResult(Arrivals arrivals, int executions, int rate, int jobs, double serverCpu) {
  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "recurring   %s (%d executions at %d/s, %d jobs)%n            %s%n"
            + "            CPU server %.1f s%n",
        arrivals.lateness().millis(),
        executions,
        rate,
        jobs,
        arrivals.faults(),
        serverCpu);
  }
}
