package io.scheduleddb.web.observe;

import io.scheduleddb.api.cluster.ClusterService;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.store.MigrationProgress;
import org.jspecify.annotations.Nullable;

/// Tracks the node's startup and shutdown, which determine the requests that it can serve.
/// Thread-safe.
public final class NodeLifecycle {
  private volatile @Nullable ClusterService cluster;
  private volatile @Nullable NodeServices parts;
  private volatile boolean stopping;
  private volatile MigrationProgress migration = new MigrationProgress();

  public void watch(MigrationProgress migration) {
    this.migration = migration;
  }

  /// Returns whether the store isn't open yet because it needed a migration.
  boolean isMigratingAtStartup() {
    return cluster == null && migration.hasBegun();
  }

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
    String migrating = migration.describe();
    if (migrating != null) {
      return migrating;
    }
    ClusterService known = cluster;
    return known == null ? null : known.waitingFor();
  }
}
