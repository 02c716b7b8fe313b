package io.scheduleddb.cluster;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.NodeIdentity;
import io.scheduleddb.cluster.peer.PeerObservation;
import io.scheduleddb.cluster.peer.PeerObservation.Response;
import io.scheduleddb.cluster.peer.PeerScanner;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Decides whether a damaged node may discard its data, and from which node it is rebuilt.
///
/// The source must be a leader. On request, that leader verifies its whole store, and a majority
/// must then confirm its leadership. A damaged node doesn't vote, so that majority consists of
/// other nodes, and their leader has every acknowledged write. If too many nodes are damaged, there
/// is no such leader, and all of the nodes keep their data. Not thread-safe.
public final class RebuildSourceSearch {
  /// The timeout for the leader's verification. It is long because the leader reads its whole store
  /// before it responds.
  private static final Duration VERIFICATION_TIMEOUT = Duration.ofMinutes(10);

  private final NodeIdentity self;
  private final MembershipState state;
  private final Set<String> known;
  private final Discovery discovery;
  private final PeerLink link;
  private final PeerScanner scanner;
  private final Duration round;

  /// The result of a search.
  public sealed interface Result {
    /// The leader at `address` has verified its store.
    record Source(String address, UUID cluster) implements Result {}

    /// No node qualifies.
    record None(String reason) implements Result {}
  }

  /// @param state the membership of the damaged node
  /// @param known the HTTP addresses of the members that the damaged node knew about
  public RebuildSourceSearch(
      NodeIdentity self,
      MembershipState state,
      Collection<String> known,
      Discovery discovery,
      PeerLink link,
      ClusterOptions options) {
    this.self = self;
    this.state = state;
    this.known = new TreeSet<>(known);
    this.discovery = discovery;
    this.link = link;
    this.scanner = new PeerScanner(link, options);
    this.round = options.round();
  }

  /// Searches until a source is found or `timeout` has passed. Scans at least once. The timeout
  /// starts again whenever a request for a verification has timed out, because a large store takes
  /// several requests.
  public Result search(Duration timeout) throws InterruptedException {
    return search(timeout, System::nanoTime);
  }

  Result search(Duration timeout, LongSupplier nanoTime) throws InterruptedException {
    long deadline = nanoTime.getAsLong() + timeout.toNanos();
    while (true) {
      long start = nanoTime.getAsLong();
      Result result = scan();
      long end = nanoTime.getAsLong();
      if (end - start >= VERIFICATION_TIMEOUT.toNanos()) {
        deadline = end + timeout.toNanos();
      }
      if (result instanceof Result.Source || end - deadline >= 0) {
        return result;
      }
      TimeUnit.NANOSECONDS.sleep(round.toNanos());
    }
  }

  private Result scan() throws InterruptedException {
    Set<String> addresses = new TreeSet<>(discovery.peers());
    addresses.addAll(known);
    addresses.remove(self.peer().httpAddress());
    List<Response> members = candidates(PeerObservation.responses(scanner.scan(addresses)));
    members.stream()
        .map(each -> each.status().leader())
        .filter(Objects::nonNull)
        .forEach(known::add);
    Response leader =
        members.stream().filter(each -> leads(each.status())).findFirst().orElse(null);
    if (leader == null) {
      return new Result.None(
          "the other nodes have no leader (%d of %d addresses respond as members)"
              .formatted(members.size(), addresses.size()));
    }
    PeerStatus status = leader.status();
    if (isOwnCluster(status) && state.member() && !status.members().contains(self.peer().id())) {
      return new Result.None("this node was removed from the cluster");
    }
    return verify(leader.address(), Objects.requireNonNull(status.cluster()));
  }

  /// Returns the responding members of this node's cluster. If there are none, returns the members
  /// of a cluster with the same name, because `recover` and `restore` keep a cluster's name but
  /// give it a new ID.
  private List<Response> candidates(List<Response> responses) {
    List<Response> named =
        responses.stream()
            .filter(each -> each.status().stage() == PeerStatus.Stage.MEMBER)
            .filter(each -> each.status().clusterName().equals(self.clusterName()))
            .filter(each -> each.status().slotGap().equals(self.slotGap()))
            .toList();
    List<Response> own = named.stream().filter(each -> isOwnCluster(each.status())).toList();
    return own.isEmpty() ? named : own;
  }

  private boolean isOwnCluster(PeerStatus status) {
    return Objects.equals(status.cluster(), state.cluster());
  }

  private static boolean leads(PeerStatus status) {
    return status.peer().httpAddress().equals(status.leader());
  }

  private Result verify(String address, UUID cluster) throws InterruptedException {
    byte[] request = cluster.toString().getBytes(StandardCharsets.US_ASCII);
    try {
      link.send(address, PeerLink.Topic.VERIFY, request, VERIFICATION_TIMEOUT).get();
      return new Result.Source(address, cluster);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause();
      if (cause instanceof ProblemException || cause instanceof PeerLinkException) {
        return new Result.None(
            "the leader at %s did not verify its store (%s)"
                .formatted(address, cause.getMessage()));
      }
      throw new IllegalStateException("asking the leader to verify its store failed", e);
    }
  }
}
