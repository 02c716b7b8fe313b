package io.scheduleddb.consensus.ratis;

import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.consensus.codec.EntryCodec;
import io.scheduleddb.consensus.leadership.LeaderChangeListener;
import io.scheduleddb.consensus.leadership.Leadership;
import io.scheduleddb.consensus.leadership.RoleReport;
import io.scheduleddb.consensus.replication.EntryStamper;
import io.scheduleddb.consensus.replication.FatalErrors;
import io.scheduleddb.consensus.replication.LogApplier;
import io.scheduleddb.consensus.replication.LogApplier.Step;
import io.scheduleddb.consensus.replication.ProposalBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/// Adapts the store to Ratis: passes entries to the [LogApplier], and events to [Leadership] and
/// [FatalErrors]. It never touches the store itself. The future that it returns for an entry never
/// fails, because Ratis would respond to a failure by skipping the entry and continuing. Entries,
/// configurations and `notifyLeaderReady` arrive on one Ratis thread in log order; other callbacks
/// arrive on any thread.
public final class RatisStateMachine extends BaseStateMachine {
  private final LogApplier applier;
  private final Leadership leadership;
  private final EntryStamper stamper;
  private final FatalErrors failure;
  private final SnapshotInstaller installer;
  private final RemovalSignal removal;
  private final RoleReport roles;
  private final LeaderChangeListener leaderChanges;
  private volatile TermIndex configuration = TermIndex.INITIAL_VALUE;

  public RatisStateMachine(
      LogApplier applier,
      Leadership leadership,
      EntryStamper stamper,
      FatalErrors failure,
      SnapshotInstaller installer,
      RemovalSignal removal,
      RoleReport roles,
      LeaderChangeListener leaderChanges) {
    this.applier = applier;
    this.leadership = leadership;
    this.stamper = stamper;
    this.failure = failure;
    this.installer = installer;
    this.removal = removal;
    this.roles = roles;
    this.leaderChanges = leaderChanges;
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    getLifeCycle().startAndTransition(() -> {});
  }

  @Override
  public TermIndex getLastAppliedTermIndex() {
    LogPosition applied = applier.applied();
    return TermIndex.valueOf(applied.term(), applied.index());
  }

  /// Returns the store as the snapshot, so that Ratis applies only later entries. Called very
  /// often.
  @Override
  public @Nullable SnapshotInfo getLatestSnapshot() {
    TermIndex applied = getLastAppliedTermIndex();
    return applied.getIndex() < 0 ? null : new FileListSnapshotInfo(List.of(), applied);
  }

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) {
    Message message = request.getMessage();
    return TransactionContext.newBuilder()
        .setStateMachine(this)
        .setClientRequest(request)
        .setLogData(message.getContent())
        .setStateMachineContext(message)
        .build();
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    CompletableFuture<Message> done = new CompletableFuture<>();
    LogEntryProto logged = transaction.getLogEntry();
    try {
      applier.add(step(logged, transaction, done));
      if (transaction.getStateMachineContext() instanceof ProposalBatch own) {
        own.commit();
      }
    } catch (UnreadableMessageException e) {
      failure.fail("cannot read log entry " + logged.getIndex(), e);
    }
    return done;
  }

  private Step step(
      LogEntryProto logged, TransactionContext transaction, CompletableFuture<?> done) {
    var data = logged.getStateMachineLogEntry().getLogData();
    ProposalBatch own =
        transaction.getStateMachineContext() instanceof ProposalBatch batch ? batch : null;
    EntryCodec.Content read = own != null ? own.content() : EntryCodec.read(data);
    EntryCodec.Content content = read.in(logged.getTerm());
    stamper.observe(content);
    LogPosition position = new LogPosition(logged.getTerm(), logged.getIndex());
    LogEntry entry = new LogEntry(position, content.time(), content.commands(), content.format());
    return new Step.Entry(entry, content.origins(), own, data.size(), done, true);
  }

  @Override
  public void notifyConfigurationChanged(
      long term, long index, RaftConfigurationProto newConfiguration) {
    configuration = TermIndex.valueOf(term, index);
  }

  /// Handles an entry that Ratis logged itself. For an election or a configuration change, the
  /// entry's position is written to the store immediately. For a metadata entry, which leaders of
  /// older releases log after each commit, the position is written with the next transaction.
  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    LogEntry entry = new LogEntry(new LogPosition(term, index), stamper.newest(), List.of());
    boolean moves = configuration.equals(TermIndex.valueOf(term, index));
    applier.add(new Step.Entry(entry, List.of(), null, 0, new CompletableFuture<>(), moves));
  }

  /// Called while the term's first entry is being applied, after all earlier entries were queued.
  /// By then, this node may have lost leadership, and Ratis may have already reported the loss.
  /// This method therefore checks the role again, which works because Ratis changes the role before
  /// it reports a loss.
  @Override
  public void notifyLeaderReady() {
    long term = configuration.getTerm();
    leadership.win(term);
    if (!leads(term)) {
      leadership.lose();
    }
    applier.add(
        new Step.Action(() -> {
          leadership.tell(term);
          roles.look(division());
        }));
  }

  private boolean leads(long term) {
    DivisionInfo info = division().getInfo();
    return info.isLeader() && info.getCurrentTerm() == term;
  }

  private RaftServer.Division division() {
    try {
      return getServer().join().getDivision(getGroupId());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot find this node's Raft group", e);
    }
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pending) {
    leadership.lose();
    roles.look(division());
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
    leaderChanges.is(leader);
    if (!member.getPeerId().equals(leader)) {
      leadership.lose();
      roles.look(division());
    }
  }

  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto failedEntry) {
    failure.fail("cannot write the log", cause);
  }

  /// Called when the leader's log no longer has the entries that this node needs. The future
  /// completes with the store's new position, or with null if the leader should send its log from
  /// the beginning.
  @Override
  @SuppressWarnings("NullAway") // Ratis has no annotations; it accepts null here.
  public CompletableFuture<@Nullable TermIndex> notifyInstallSnapshotFromLeader(
      RoleInfoProto role, TermIndex firstInLog) {
    RaftPeerProto leader = role.getFollowerInfo().getLeaderInfo().getId();
    return installer.install(leader.getClientAddress(), firstInLog.getIndex());
  }

  @Override
  public void notifySnapshotInstalled(
      InstallSnapshotResult result, long snapshotIndex, RaftPeer peer) {
    installer.taken();
  }

  /// Called during a snapshot installation. Must not block, because Ratis holds its lock.
  @Override
  public void pause() {
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  /// Waits until all queued entries are applied, because the calling updater thread then resumes
  /// from the store's position.
  @Override
  public void reinitialize() {
    applier.drained().join();
    getLifeCycle().startAndTransition(() -> {});
  }

  @Override
  public void notifyServerShutdown(RoleInfoProto role, boolean allServer) {
    if (!allServer) {
      removal.reportedByRatis();
      return;
    }
    failure.fail("Ratis has shut down", new IllegalStateException("in role " + role.getRole()));
  }

  @Override
  public void close() {
    getLifeCycle().checkStateAndClose();
  }
}
