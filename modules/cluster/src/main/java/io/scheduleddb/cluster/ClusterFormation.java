package io.scheduleddb.cluster;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.cluster.formation.FormationStep;
import io.scheduleddb.cluster.formation.FoundingRules;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.node.MembershipStateStore;
import io.scheduleddb.cluster.node.NodeIdentity;
import io.scheduleddb.cluster.peer.PeerObservation;
import io.scheduleddb.cluster.peer.PeerScanner;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Finds a cluster for an *empty* node, which is a node that belongs to no cluster yet. If no
/// cluster exists, the node founds one together with other empty nodes.
///
/// [#run] blocks until the node has decided to join or found a cluster. [#waitingFor] may be called
/// from any thread.
public final class ClusterFormation {
  private final MembershipStateStore store;
  private final Discovery discovery;
  private final PeerScanner scanner;
  private final FoundingRules founding;
  private final ClusterOptions options;
  private volatile String waitingFor = "the first scan for other nodes";

  /// The outcome of the formation. It is stored before it is returned.
  public sealed interface Decision {
    UUID cluster();

    /// This node is the founder. Its log starts with itself as the only member.
    record Found(UUID cluster) implements Decision {}

    /// This node joins the cluster that the node at `address` reported. Its log starts without
    /// members, and it waits to be added.
    record Join(UUID cluster, String address) implements Decision {}
  }

  /// @param expect `BOOTSTRAP_EXPECT`, at least 1
  /// @param discovery used only by the thread that calls [#run]
  public ClusterFormation(
      NodeIdentity self,
      int expect,
      MembershipStateStore store,
      Discovery discovery,
      PeerLink link,
      ClusterOptions options) {
    this(new FoundingRules(self, expect), store, discovery, link, options);
  }

  ClusterFormation(
      FoundingRules founding,
      MembershipStateStore store,
      Discovery discovery,
      PeerLink link,
      ClusterOptions options) {
    this.founding = founding;
    this.store = store;
    this.discovery = discovery;
    this.scanner = new PeerScanner(link, options);
    this.options = options;
  }

  /// Scans the peers until this node joins or founds a cluster. Must not be called if the stored
  /// state already names a cluster.
  ///
  /// @throws SettingConflictException if a setting of this node conflicts with the cluster that the
  ///   scan discovered
  /// @throws InterruptedException if the thread is interrupted; the method can be called again
  public Decision run() throws InterruptedException {
    Invariant.check(
        store.standing().cluster() == null, "the node already has a cluster", store.standing());
    while (true) {
      Decision decision = decide(scanner.scan(discovery.peers()));
      if (decision != null) {
        return decision;
      }
      LockSupport.parkNanos(this, options.round().toNanos());
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
  }

  /// Takes as many steps as are possible with the results of one scan. Reusing those results is
  /// safe, because the founding rules tolerate stale reports.
  @Nullable Decision decide(List<PeerObservation> observations) {
    while (true) {
      switch (founding.next(store.standing(), observations)) {
        case FormationStep.Wait wait -> {
          waitingFor = wait.reason() + lastError();
          return null;
        }
        case FormationStep.Endorse endorse -> store.update(now -> now.endorsing(endorse.id()));
        case FormationStep.Found found -> {
          UUID cluster = UUID.randomUUID();
          store.update(now -> now.founding(cluster, found.nodes()));
          return new Decision.Found(cluster);
        }
        case FormationStep.Join join -> {
          store.update(now -> now.joining(join.cluster()));
          return new Decision.Join(join.cluster(), join.address());
        }
      }
    }
  }

  private String lastError() {
    String lastError = discovery.lastError();
    return lastError == null ? "" : "; discovery: " + lastError;
  }

  /// Returns a message for the user that explains what the formation is waiting for.
  public String waitingFor() {
    return waitingFor;
  }
}
