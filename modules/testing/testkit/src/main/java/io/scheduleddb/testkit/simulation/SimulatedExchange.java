package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.cluster.PeerLinkException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Connects a simulated node's scheduler to the leader's scheduler. Messages can be delayed or
/// lost. After an election, they still go to the deposed leader until this node learns of the new
/// one.
final class SimulatedExchange implements CallExchange {
  private final SimulatedCluster cluster;
  private final SimulatedNode node;
  private @Nullable SimulatedNode leader;
  private long term = NOBODY;
  private long known = NOBODY;
  private Instant learnsAt = Instant.MIN;

  SimulatedExchange(SimulatedCluster cluster, SimulatedNode node) {
    this.cluster = cluster;
    this.node = node;
  }

  @Override
  public long leader() {
    SimulatedNode now = cluster.leader();
    long current = now == null ? NOBODY : cluster.log().term();
    if (current != known) {
      known = current;
      learnsAt = cluster.now().plus(cluster.randomFaults().learning());
    }
    if (known != NOBODY && !cluster.now().isBefore(learnsAt) && node.isReachable()) {
      leader = now;
      term = known;
    }
    boolean none = leader == node || node.believesToLead() || node.replica().hasLedSince(term);
    return none ? NOBODY : term;
  }

  @Override
  public CompletableFuture<byte[]> ask(byte[] message, Duration timeout) {
    CompletableFuture<byte[]> response = new CompletableFuture<>();
    SimulatedNode asked = leader;
    int process = node.process();
    cluster.after(timeout, () -> fail(response, process));
    if (asked != null) {
      cluster.after(cluster.randomFaults().hop(), () -> arrive(asked, message, response, process));
    }
    return response;
  }

  private void arrive(
      SimulatedNode asked, byte[] message, CompletableFuture<byte[]> response, int process) {
    if (reaches(asked)) {
      var _ =
          asked
              .scheduler()
              .respondToDelegate(message)
              .whenComplete((bytes, failure) ->
                  cluster.after(
                      cluster.randomFaults().hop(), () -> back(asked, bytes, response, process)));
    }
  }

  private boolean reaches(SimulatedNode other) {
    return node.isReachable() && other.isReachable() && !cluster.randomFaults().losesMessage();
  }

  private void back(
      SimulatedNode asked,
      byte @Nullable [] bytes,
      CompletableFuture<byte[]> response,
      int process) {
    if (bytes == null) {
      fail(response, process);
    } else if (reaches(asked) && node.process() == process) {
      response.complete(bytes);
      node.wake();
    }
  }

  private void fail(CompletableFuture<byte[]> response, int process) {
    if (node.isRunning() && node.process() == process) {
      response.completeExceptionally(new PeerLinkException("no answer", true));
    }
  }

  @Override
  public List<String> others() {
    return cluster.nodes().stream().filter(each -> each != node).map(SimulatedNode::id).toList();
  }

  @Override
  public long confirmedFor() {
    return Math.max(0, Duration.between(cluster.now(), node.replica().confirmedUntil()).toNanos());
  }

  @Override
  public long nanos() {
    Instant now = cluster.now();
    return TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano();
  }
}
