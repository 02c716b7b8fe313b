package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/// A worker that polls any node. It repeats a poll that has failed or whose response was lost.
/// After an empty response, it waits until a node signals work. In a history with faults, it also
/// polls again after a while, as a real long poll does.
final class SimulatedWorker {
  private final SimulatedCluster cluster;
  private final Random random;
  private final LeaseRequest template;
  private final Consumer<GrantedLease> handler;
  private final boolean calm;
  private int requests;
  private boolean signalled;
  private boolean waiting;

  /// Starts a worker whose polls differ from `template` only in their maximum and their ID.
  SimulatedWorker(
      SimulatedCluster cluster,
      LeaseRequest template,
      boolean calm,
      Consumer<GrantedLease> handler) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.template = template;
    this.calm = calm;
    this.handler = handler;
    pollWithin(1_000, nextRequest());
  }

  /// Called when a node signals that a queue may have work.
  void signal(String queue) {
    if (queue.equals(template.queue())) {
      signalled = true;
      wake();
    }
  }

  /// Ends the wait for a signal, if the worker is waiting.
  void wake() {
    if (waiting) {
      waiting = false;
      pollWithin(300, nextRequest());
    }
  }

  private void poll(LeaseRequest request) {
    signalled = false;
    List<GrantedLease> leases =
        cluster.someNode().await(services -> services.leases().lease(request));
    if (leases == null || (!leases.isEmpty() && random.nextInt(8) == 0)) {
      pollWithin(1_500, request);
    } else if (!leases.isEmpty() || signalled) {
      leases.forEach(handler);
      pollWithin(random.nextInt(10) == 0 ? 25_000 : 500, nextRequest());
    } else {
      waiting = true;
      if (!calm) {
        cluster.after(Duration.ofSeconds(2), this::wake);
      }
    }
  }

  private void pollWithin(int millis, LeaseRequest request) {
    cluster.after(Duration.ofMillis(1 + random.nextInt(millis)), () -> poll(request));
  }

  /// Workers use the same request IDs, which only their names tell apart.
  private LeaseRequest nextRequest() {
    String id = random.nextInt(8) == 0 ? null : "r" + requests++;
    return new LeaseRequest(
        template.queue(),
        template.handlers(),
        template.worker(),
        1 + random.nextInt(3),
        id,
        template.prefetch());
  }
}
