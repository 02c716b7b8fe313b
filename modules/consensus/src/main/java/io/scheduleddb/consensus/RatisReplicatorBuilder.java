package io.scheduleddb.consensus;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.cluster.NoRoomForCopyException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.logfile.DirectorySync;
import io.scheduleddb.consensus.logfile.GroupDirectory;
import io.scheduleddb.consensus.logfile.InstallMark;
import io.scheduleddb.consensus.logfile.LogExtent;
import io.scheduleddb.consensus.logfile.LogVerifier;
import io.scheduleddb.consensus.ratis.RatisSettings;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Starts a [RatisReplicator]. By default there are no metrics, traces, callbacks or disk limits.
public final class RatisReplicatorBuilder {
  final ConsensusOptions options;
  final StateMachine stateMachine;
  final PeerLink link;
  final FailStop failStop;
  Telemetry.Log telemetry = Telemetry.Log.NONE;
  Tracing tracing = Tracing.NONE;
  Capacity capacity = Capacity.UNLIMITED;
  Consumer<NoRoomForCopyException> noRoom = _ -> {};
  Supplier<@Nullable String> notReadyReason = () -> null;
  Runnable removed = () -> {};
  Consumer<Path> copyPreparation = _ -> {};

  /// @param link the client for requests to other nodes
  public RatisReplicatorBuilder(
      ConsensusOptions options, StateMachine stateMachine, PeerLink link, FailStop failStop) {
    this.options = options;
    this.stateMachine = stateMachine;
    this.link = link;
    this.failStop = failStop;
  }

  public RatisReplicatorBuilder telemetry(Telemetry.Log sink) {
    telemetry = sink;
    return this;
  }

  public RatisReplicatorBuilder tracing(Tracing sink) {
    tracing = sink;
    return this;
  }

  /// Sets the [Capacity] that reports this node's disk status.
  public RatisReplicatorBuilder capacity(Capacity own) {
    capacity = own;
    return this;
  }

  /// Sets a check that can block client commands even though this node is the leader. The check
  /// returns the reason why commands must wait, or null if they can proceed.
  public RatisReplicatorBuilder notReadyReason(Supplier<@Nullable String> reason) {
    notReadyReason = reason;
    return this;
  }

  /// Sets the action to run once when this node is removed from the cluster. The node no longer
  /// participates, but the process may keep running.
  public RatisReplicatorBuilder onRemoved(Runnable action) {
    removed = action;
    return this;
  }

  /// Sets the handler that is called when this node needs a copy of the leader's store but has no
  /// disk space for it. If `handler` returns, the download is retried later.
  public RatisReplicatorBuilder onNoRoom(Consumer<NoRoomForCopyException> handler) {
    noRoom = handler;
    return this;
  }

  /// Sets the function that verifies and migrates a downloaded copy before the applier installs it.
  /// It throws if the copy is unusable.
  public RatisReplicatorBuilder prepareCopiesWith(Consumer<Path> preparation) {
    copyPreparation = preparation;
    return this;
  }

  /// Opens the log and starts participating in the cluster, without waiting for an election. Throws
  /// if the log is damaged or ends before the state machine's position, or if the port is in use.
  public RatisReplicator start() {
    GroupDirectory.of(options).requireNoOther();
    LogPosition installed = new InstallMark(options.raftDirectory()).read();
    LogExtent log = LogVerifier.check(options.segments(), stateMachine.applied(), installed);
    DirectorySync.prepare(options.raftDirectory());
    requireSpace(options.raftDirectory());
    LocalReplica replica = new LocalReplica(this, log);
    replica.start();
    return new RatisReplicator(this, replica);
  }

  private static void requireSpace(Path directory) {
    long free = directory.toFile().getUsableSpace();
    if (free < RatisSettings.FREE_BYTES) {
      throw new IllegalStateException(
          ("only %d KB are free on the disk of %s, but a node needs %d KB to start. See \"Recovering"
                  + " from a full disk\" in docs/operations/disk.md")
              .formatted(free >> 10, directory, RatisSettings.FREE_BYTES >> 10));
    }
  }
}
