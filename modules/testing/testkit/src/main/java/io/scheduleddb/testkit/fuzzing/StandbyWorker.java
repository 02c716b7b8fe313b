package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.StandbyPoll;
import io.scheduleddb.testkit.promises.StandbyPollsLoseNothing;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A worker whose polls stand by on a node, which may choose them. Its connection can close before
/// or after that, and the node can fail. Like the SDKs, it repeats an unanswered poll on any node.
final class StandbyWorker {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);

  private final SimulatedCluster cluster;
  private final Random random;
  private final LeaseRequest template;
  private final StandbyPollsLoseNothing promise;
  private final Consumer<GrantedLease> handler;
  private int requests;
  private boolean signalled;
  private @Nullable Wait waiting;

  StandbyWorker(
      SimulatedCluster cluster,
      LeaseRequest template,
      StandbyPollsLoseNothing promise,
      Consumer<GrantedLease> handler) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.template = template;
    this.promise = promise;
    this.handler = handler;
    pollWithin(1_000, nextRequest());
  }

  /// Called when a node signals that a queue may have work.
  void signal(String queue) {
    if (queue.equals(template.queue())) {
      signalled = true;
      if (waiting != null) {
        cluster.after(millis(50), waiting::end);
      }
    }
  }

  private void poll(LeaseRequest request) {
    signalled = false;
    int before = cluster.committed().size();
    SimulatedNode node = cluster.someNode();
    List<GrantedLease> leases = node.await(services -> services.leases().lease(request));
    if (leases == null) {
      pollWithin(500, request);
      return;
    }
    promise.answered(request, before, leases);
    leases.forEach(handler);
    if (leases.isEmpty() && !signalled && node.isRunning()) {
      waiting = new Wait(node, nextRequest());
    } else {
      pollWithin(100, nextRequest());
    }
  }

  private void pollWithin(int millis, LeaseRequest request) {
    cluster.after(millis(millis), () -> poll(request));
  }

  private LeaseRequest nextRequest() {
    return new LeaseRequest(
        template.queue(),
        template.handlers(),
        template.worker(),
        1 + random.nextInt(3),
        "r" + requests++);
  }

  private Duration millis(int atMost) {
    return Duration.ofMillis(1 + random.nextInt(atMost));
  }

  /// One poll, from its registration until it is answered or repeated.
  private final class Wait {
    private final SimulatedNode node;
    private final LeaseRequest request;
    private final StandbyPoll standby;
    private boolean isOpen = true;
    private boolean isChosen;
    private boolean isWithdrawn;
    private boolean isOver;

    Wait(SimulatedNode node, LeaseRequest request) {
      this.node = node;
      this.request = request;
      standby = node.scheduler().services().leases().standBy(request, this::choose);
      promise.standsBy(request);
      var _ = standby.signal().thenRun(() -> cluster.after(Duration.ZERO, this::respond));
      cluster.after(millis(4_000), this::end);
      if (random.nextInt(3) == 0) {
        cluster.after(millis(2_000), this::close);
      }
    }

    private boolean choose() {
      isChosen |= isOpen;
      return isOpen;
    }

    private void close() {
      if (!isChosen && !isWithdrawn) {
        promise.closed(request);
      }
      isOpen = false;
    }

    private void end() {
      if (isWithdrawn) {
        return;
      }
      isWithdrawn = true;
      if (standby.withdraw()) {
        promise.closed(request);
        continueWith(nextRequest());
      } else {
        cluster.after(RESPONSE_TIMEOUT, this::repeat);
      }
    }

    private void respond() {
      if (isOver) {
        return;
      }
      int before = cluster.committed().size();
      List<GrantedLease> leases =
          isOpen && random.nextInt(6) > 0 ? node.await(_ -> standby.leases()) : null;
      if (leases == null) {
        repeat();
      } else {
        promise.answered(request, before, leases);
        leases.forEach(handler);
        continueWith(nextRequest());
      }
    }

    private void repeat() {
      promise.repeated(request);
      continueWith(request);
    }

    private void continueWith(LeaseRequest next) {
      if (!isOver) {
        isOver = true;
        isWithdrawn = true;
        standby.close();
        waiting = null;
        pollWithin(100, next);
      }
    }
  }
}
