package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.Discovery.Plan;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLink.JoinRequest;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.peer.Debouncer;
import io.scheduleddb.cluster.peer.PeerScan;
import io.scheduleddb.cluster.peer.PeerScanner;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Keeps a stopping node running until the leader has removed it from the cluster. This applies
/// only if the platform reports that the node won't be started again.
///
/// A scale-down stops all surplus nodes at once, but the leader removes them one at a time, seconds
/// later. If those nodes exited immediately, a majority of the voters could disappear before any of
/// them was removed, and the cluster would lose its quorum. Not thread-safe.
public final class GracefulLeave {
  /// How long to retry if the platform is unreachable. A restart is delayed by this much while the
  /// platform is down, so it is less than Kubernetes' default grace period of 30 s.
  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(20);

  private final JoinRequest self;
  private final Supplier<ClusterView> view;
  private final Discovery discovery;
  private final PeerScanner scanner;
  private final Duration pollInterval;
  private final InstantSource clock;
  private final Debouncer<String> excluded;

  /// @param view the cluster according to this node's log
  public GracefulLeave(
      JoinRequest self,
      Supplier<ClusterView> view,
      Discovery discovery,
      PeerLink link,
      ClusterOptions options,
      InstantSource clock) {
    this.self = self;
    this.view = view;
    this.discovery = discovery;
    this.scanner = new PeerScanner(link, options);
    this.pollInterval = options.step();
    this.clock = clock;
    this.excluded = new Debouncer<>(options.steady());
  }

  /// Waits up to `timeout` for this node's removal, and returns whether it happened. Returns false
  /// immediately if the node will be started again or is the only member.
  public boolean await(Duration timeout) throws InterruptedException {
    Set<String> others =
        view.get().members().stream()
            .filter(each -> !each.id().equals(self.peer().id()))
            .map(Member::httpAddress)
            .filter(Objects::nonNull)
            .collect(Collectors.toSet());
    long deadline = System.nanoTime() + timeout.toNanos();
    if (others.isEmpty() || !isScaledDown()) {
      return false;
    }
    Event.of("leaving").info("this node is being scaled down; waiting for the leader to remove it");
    while (!isRemoved(others)) {
      if (System.nanoTime() - deadline > 0) {
        Event.of("left-as-member").warn("this node is shutting down without having been removed");
        return false;
      }
      LockSupport.parkNanos(this, pollInterval.toNanos());
    }
    return true;
  }

  /// Asks the platform, and retries failed lookups. Mistaking a scale-down for a restart can cost
  /// the cluster its quorum.
  private boolean isScaledDown() {
    String node = Peer.nodeOf(self.peer().id());
    Debouncer<Plan> failing = new Debouncer<>(LOOKUP_TIMEOUT);
    Plan plan = discovery.planFor(node);
    while (plan == Plan.UNKNOWN) {
      if (failing.observe(plan, clock.instant())) {
        Event.of("scale-down-unknown")
            .with("reason", discovery.lastError())
            .warn("the scale-down lookup failed; this node is stopping as for a restart");
        return false;
      }
      LockSupport.parkNanos(this, pollInterval.toNanos());
      plan = discovery.planFor(node);
    }
    return plan == Plan.REMOVE;
  }

  /// Detects a removal in the same way as [ClusterJoiner]. A leader without a majority may start a
  /// removal that never commits, but such a leader steps down before the debounce period ends.
  private boolean isRemoved(Set<String> others) throws InterruptedException {
    String leader =
        view.get().leads() ? null : new PeerScan(self, scanner.scan(others)).leaderThatExcludes();
    if (leader == null) {
      excluded.clear();
      return false;
    }
    return excluded.observe(leader, clock.instant());
  }
}
