package io.scheduleddb.bench;

import java.util.Locale;

/// The result of the benchmark of single creates. CPU times are in seconds.
///
/// @param serverCpu the CPU time of all nodes
/// @param leaderCpu the CPU time of the leader
/// @param generatorCpu the CPU time of this process
record CreatesResult(
    RequestLoop.Result requests,
    int connections,
    double serverCpu,
    double leaderCpu,
    double generatorCpu) {

  double perSecond() {
    return requests.accepted() / requests.seconds();
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "creates     %.0f/s acknowledged (%d in %.1f s, %d connections), refused %d%s%n"
            + "            latency %s%n            CPU server %.1f s, of that the leader %.1f s,"
            + " generator %.1f s%n",
        perSecond(),
        requests.accepted(),
        requests.seconds(),
        connections,
        requests.refused(),
        requests.firstRefusal().isEmpty() ? "" : ": " + requests.firstRefusal(),
        requests.latency().millis(),
        serverCpu,
        leaderCpu,
        generatorCpu);
  }
}
