package io.scheduleddb.api.service;

import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.store.Snapshots;
import java.time.InstantSource;
import java.util.function.Supplier;

/// The components of a running node that serve requests.
///
/// @param services the user-facing services
/// @param storage supplies the store's current disk usage
/// @param link handles log messages from other nodes
/// @param snapshots provides copies of the store for other nodes
/// @param clock the clock used for deliveries
public record NodeServices(
    Services services,
    Replicator replicator,
    Supplier<Storage> storage,
    PeerLink.Handler link,
    Snapshots snapshots,
    InstantSource clock,
    CallSettings calls) {

  /// Returns a copy with different services.
  public NodeServices with(Services services) {
    return new NodeServices(services, replicator, storage, link, snapshots, clock, calls);
  }

  public PauseService pauses() {
    return services.pauses();
  }

  public RedeliveryService redeliveries() {
    return services.redeliveries();
  }

  public JobService scheduling() {
    return services.jobs();
  }

  /// The disk usage of the store.
  ///
  /// @param bytes the size of the store, including its write-ahead log
  /// @param walBytes the size of the write-ahead log
  /// @param diskUsed the fraction of the disk in use, 0 to 1
  /// @param diskLimit the fraction at which new jobs are rejected, 0 to 1
  /// @param limitUsage the used fraction of that limit, without the files of other programs that
  ///   the default limit disregards
  /// @param full whether that limit has been reached
  public record Storage(
      long bytes,
      long walBytes,
      double diskUsed,
      double diskLimit,
      double limitUsage,
      boolean full) {}
}
