package io.scheduleddb.testkit.model;

import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// The periods in which a simulated cluster couldn't commit anything, in simulation time.
public final class Outages {
  private static final Duration SAMPLE = Duration.ofMillis(250);

  private final SimulatedCluster cluster;
  private final List<Outage> outages = new ArrayList<>();
  private boolean available = true;

  /// An outage, from the first to the last time that it was observed.
  public record Outage(Instant from, Instant to) {}

  /// Starts observing a cluster.
  public Outages(SimulatedCluster cluster) {
    this.cluster = cluster;
    sample();
  }

  public List<Outage> all() {
    return outages;
  }

  /// Ends the current outage if the cluster is available. Call this before each fault, because two
  /// outages would otherwise count as one if no sample falls between them.
  public void endIfAvailable() {
    available |= isAvailable();
  }

  private boolean isAvailable() {
    SimulatedNode leader = cluster.leader();
    return leader != null && cluster.leads(leader) && cluster.hasMajority(leader);
  }

  private void sample() {
    boolean before = available;
    available = isAvailable();
    if (!available) {
      outages.add(new Outage(before ? cluster.now() : outages.removeLast().from(), cluster.now()));
    }
    cluster.after(SAMPLE, this::sample);
  }
}
