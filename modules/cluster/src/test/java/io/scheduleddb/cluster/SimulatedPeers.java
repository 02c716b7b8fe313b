package io.scheduleddb.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.ClusterService;
import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.LogPosition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/// An in-process network in which nodes reach each other by address unless they are disconnected.
public final class SimulatedPeers implements PeerLink, Discovery {
  private final Map<String, ClusterService> nodes = new ConcurrentHashMap<>();
  private final Map<String, Executable> before = new ConcurrentHashMap<>();
  private final Set<String> cut = ConcurrentHashMap.newKeySet();
  private final Set<String> distrustful = ConcurrentHashMap.newKeySet();

  /// The requests received, other than status requests.
  public final List<String> asked = Collections.synchronizedList(new ArrayList<>());

  /// The nodes that the platform reports as gone.
  public volatile Set<String> gone = Set.of();

  /// The number of calls of [#planFor] that are still to fail.
  public final AtomicInteger failingLookups = new AtomicInteger();

  public void add(String address, ClusterService node) {
    nodes.put(address, node);
  }

  public void remove(String address) {
    nodes.remove(address);
  }

  /// Adds a node that reports this status.
  public void add(PeerStatus status) {
    add(status.peer().httpAddress(), new StubClusterService(status));
  }

  public void cut(String address) {
    cut.add(address);
  }

  public void restore(String address) {
    cut.remove(address);
  }

  /// Sets whether the node at `address` has a different token from all others.
  public void distrusts(String address, boolean so) {
    if (so) {
      distrustful.add(address);
    } else {
      distrustful.remove(address);
    }
  }

  /// Sets an action that runs before the node at `address` reports its status.
  public void before(String address, Executable what) {
    before.put(address, what);
  }

  private ClusterService at(String address) {
    ClusterService node = nodes.get(address);
    if (node == null || cut.contains(address)) {
      throw new PeerLinkException("connection refused", false);
    }
    return node;
  }

  @Override
  public Set<String> peers() {
    return Set.copyOf(nodes.keySet());
  }

  @Override
  public Set<String> gone(Set<String> names) {
    return gone;
  }

  @Override
  public Plan planFor(String name) {
    if (failingLookups.getAndDecrement() > 0) {
      return Plan.UNKNOWN;
    }
    return gone.contains(name) ? Plan.REMOVE : Plan.KEEP;
  }

  @Override
  public PeerStatus self(String address) {
    assertDoesNotThrow(before.getOrDefault(address, () -> {}));
    return at(address).self();
  }

  @Override
  public void join(String address, JoinRequest request, Duration timeout) {
    asked.add("join " + request.peer().id() + " at " + address);
    if (distrustful.contains(address)) {
      throw new ProblemException(Problem.Kind.UNAUTHORIZED, "another token");
    }
    at(address).join(request);
  }

  @Override
  public void remove(String address, String id, Duration timeout) {
    asked.add("remove " + id + " at " + address);
    at(address).remove(id);
  }

  @Override
  public void lead(String address, @Nullable String id, Duration timeout) {
    asked.add("lead " + id + " at " + address);
    at(address).lead(id);
  }

  @Override
  public CompletableFuture<byte[]> send(
      String address, Topic topic, byte[] message, Duration timeout) {
    throw new UnsupportedOperationException();
  }

  @Override
  public LogPosition download(String address, Path into) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() {}
}
