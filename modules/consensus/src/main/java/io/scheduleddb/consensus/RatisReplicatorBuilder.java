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

/// Starts a [RatisReplicator]. What isn't set tells nobody anything, and limits nothing.
public final class RatisReplicatorBuilder {
  final ConsensusOptions options;
  final StateMachine stateMachine;
  final PeerLink link;
  final FailStop failStop;
  Telemetry.Log telemetry = Telemetry.Log.NONE;
  Tracing tracing = Tracing.NONE;
  Capacity capacity = Capacity.UNLIMITED;
  Consumer<NoRoomForCopyException> noRoom = _ -> {};
  Supplier<@Nullable String> holdsBack = () -> null;
  Runnable removed = () -> {};

  /// @param link to the other nodes
  public RatisReplicatorBuilder(
      ConsensusOptions options, StateMachine stateMachine, PeerLink link, FailStop failStop) {
    this.options = options;
    this.stateMachine = stateMachine;
    this.link = link;
    this.failStop = failStop;
  }

  public RatisReplicatorBuilder telemetry(Telemetry.Log told) {
    telemetry = told;
    return this;
  }

  public RatisReplicatorBuilder tracing(Tracing told) {
    tracing = told;
    return this;
  }

  /// Whether this node's disk has room.
  public RatisReplicatorBuilder capacity(Capacity own) {
    capacity = own;
    return this;
  }

  /// Why clients' commands must wait although this node leads; null when they needn't.
  public RatisReplicatorBuilder holdsBack(Supplier<@Nullable String> reason) {
    holdsBack = reason;
    return this;
  }

  /// What to do, once, when this node was removed from the cluster. It takes no part any more, but
  /// the process may go on.
  public RatisReplicatorBuilder onRemoved(Runnable action) {
    removed = action;
    return this;
  }

  /// Sets what happens when this node needs the leader's store and has no room for it. If `handler`
  /// returns, the download is retried later.
  public RatisReplicatorBuilder onNoRoom(Consumer<NoRoomForCopyException> handler) {
    noRoom = handler;
    return this;
  }

  /// Opens the log and takes part in the cluster; a leader is elected afterwards. Throws when the
  /// log is damaged, ends before what the state machine has applied, or the port is taken.
  public RatisReplicator start() {
    GroupDirectory.of(options).requireNoOther();
    LogPosition installed = new InstallMark(options.raftDirectory()).read();
    LogExtent log = LogVerifier.check(options.segments(), stateMachine.applied(), installed);
    DirectorySync.prepare(options.raftDirectory());
    requireSpace(options.raftDirectory());
    return new RatisReplicator(this, log);
  }

  private static void requireSpace(Path directory) {
    long free = directory.toFile().getUsableSpace();
    if (free < RatisSettings.FREE_BYTES) {
      throw new IllegalStateException(
          ("only %d KB are free on the disk of %s, but a node needs %d KB to start. See \"Recovering"
                  + " from a full disk\" in docs/disk.md")
              .formatted(free >> 10, directory, RatisSettings.FREE_BYTES >> 10));
    }
  }
}
