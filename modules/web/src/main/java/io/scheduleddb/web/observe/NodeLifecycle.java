package io.scheduleddb.web.observe;

import io.scheduleddb.api.cluster.ClusterService;
import io.scheduleddb.api.service.NodeServices;
import org.jspecify.annotations.Nullable;

/// Tracks the node's startup and shutdown, which determine the requests that it can serve.
/// Thread-safe.
public final class NodeLifecycle {
  private volatile @Nullable ClusterService cluster;
  private volatile @Nullable NodeServices parts;
  private volatile boolean stopping;

  /// Records that the store is open. The node may not belong to a cluster yet.
  public void introduced(ClusterService cluster) {
    this.cluster = cluster;
  }

  public void serves(NodeServices parts) {
    this.parts = parts;
  }

  public void stops() {
    stopping = true;
  }

  /// Returns the cluster service, or null until the store is open.
  public @Nullable ClusterService cluster() {
    return cluster;
  }

  /// Returns the node's services, or null until it is serving.
  public @Nullable NodeServices parts() {
    return parts;
  }

  boolean isStopping() {
    return stopping;
  }

  /// Returns what the node is waiting for before it can join a cluster, or null if it isn't
  /// waiting.
  public @Nullable String waitingFor() {
    ClusterService known = cluster;
    return known == null ? null : known.waitingFor();
  }
}
