package io.scheduleddb.consensus;

import io.scheduleddb.consensus.address.PeerNames;
import io.scheduleddb.consensus.codec.EntryCodec;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.ClockGate;
import io.scheduleddb.consensus.leadership.CommandDeadlines;
import io.scheduleddb.consensus.leadership.CommitNotifier;
import io.scheduleddb.consensus.leadership.EntryClock;
import io.scheduleddb.consensus.leadership.FenceWindow;
import io.scheduleddb.consensus.leadership.FormatNegotiation;
import io.scheduleddb.consensus.leadership.KnownCommitIndex;
import io.scheduleddb.consensus.leadership.KnownMemberStatuses;
import io.scheduleddb.consensus.leadership.LeaderChangeListener;
import io.scheduleddb.consensus.leadership.Leadership;
import io.scheduleddb.consensus.leadership.RoleReport;
import io.scheduleddb.consensus.logfile.CopyMark;
import io.scheduleddb.consensus.logfile.LogExtent;
import io.scheduleddb.consensus.quorum.MemberStanding;
import io.scheduleddb.consensus.quorum.VoterCapacity;
import io.scheduleddb.consensus.ratis.PromptGrpc;
import io.scheduleddb.consensus.ratis.RaftNode;
import io.scheduleddb.consensus.ratis.RatisStateMachine;
import io.scheduleddb.consensus.ratis.RemovalSignal;
import io.scheduleddb.consensus.ratis.SnapshotInstaller;
import io.scheduleddb.consensus.replication.Checkpoints;
import io.scheduleddb.consensus.replication.EntryStamper;
import io.scheduleddb.consensus.replication.FatalErrors;
import io.scheduleddb.consensus.replication.LogApplier;
import io.scheduleddb.consensus.replication.PendingRequests;
import io.scheduleddb.consensus.replication.ReplicaCheck;
import java.util.List;

/// The Raft server of this node, and the parts that must exist before it starts, because it calls
/// them: those that stamp, apply and copy entries. [RatisReplicator] adds the parts that need a
/// running server.
final class LocalReplica {
  final FatalErrors fatalErrors;
  final Leadership leadership;
  final FenceWindow fenceWindow;
  final EntryClock clock;
  final PendingRequests requests;
  final ReplicaCheck check;
  final FormatNegotiation formats = new FormatNegotiation(this::others);
  final ClockGate gate = new ClockGate(this::isAlone);
  final EntryStamper stamper;
  final LogApplier applier;
  final VoterCapacity capacity;
  final MemberStanding standing;
  final CommandDeadlines deadlines;
  final CommitNotifier commits;
  final RemovalSignal removal;
  final RoleReport roles;
  final PeerNames names;
  final SnapshotInstaller installer;
  final RaftNode raft;
  final KnownCommitIndex committed = new KnownCommitIndex();
  final KnownMemberStatuses statuses = new KnownMemberStatuses(System::nanoTime);

  LocalReplica(RatisReplicatorBuilder builder, LogExtent log) {
    ConsensusOptions options = builder.options;
    fatalErrors = new FatalErrors(builder.failStop);
    leadership = new Leadership(builder.stateMachine);
    fenceWindow =
        new FenceWindow(
            options.pace().fence(), leadership, options.clock()::wall, System::nanoTime);
    clock = new EntryClock(options.clock());
    requests = new PendingRequests(options.pace().request(), builder.tracing);
    check = new ReplicaCheck(fatalErrors, new CopyMark(options.raftDirectory()), builder.telemetry);
    stamper = new EntryStamper(clock, gate, leadership, formats, this::commitIndex);
    applier = newApplier(builder, log);
    capacity = new VoterCapacity(options.self().id(), builder.capacity);
    standing =
        new MemberStanding(
            options.self().id(),
            builder.capacity,
            options.pace().request(),
            this::appliedIndex,
            System::nanoTime);
    deadlines = new CommandDeadlines(options.clock()::wall, System::nanoTime);
    commits = new CommitNotifier();
    applier.onUrgentEffects(commits::notifyAllFollowers);
    removal = new RemovalSignal(builder.removed);
    roles = new RoleReport(leadership);
    names = PeerNames.registered();
    installer =
        new SnapshotInstaller(
            options,
            builder.stateMachine,
            builder.link,
            applier,
            builder.copyPreparation,
            fatalErrors);
    raft = newRaftNode(builder);
    installer.onNoRoom(builder.noRoom);
    installer.delayWhile(() -> standing.isStopped() && !standing.gainsRoomByCopy());
    installer.askBy(raft::askForSnapshot);
  }

  private LogApplier newApplier(RatisReplicatorBuilder builder, LogExtent log) {
    Checkpoints checkpoints =
        new Checkpoints(
            builder.options.limits(),
            builder.options.segmentBytes(),
            builder.stateMachine,
            log,
            builder.capacity,
            this::cut);
    return new LogApplier(
        builder.stateMachine, builder.telemetry, fatalErrors, checkpoints, requests, check);
  }

  private RaftNode newRaftNode(RatisReplicatorBuilder builder) {
    LeaderChangeListener leaderChanges = new LeaderChangeListener(builder.telemetry::leaderChanged);
    return new RaftNode(
        builder.options,
        new RatisStateMachine(
            applier, leadership, stamper, fatalErrors, installer, removal, roles, leaderChanges),
        new PromptGrpc.Pacing(commits, capacity::isStopped),
        builder.telemetry::synced);
  }

  /// Starts the Raft server. If that fails, it closes the server and the applier, and throws.
  void start() {
    try {
      raft.start();
    } catch (RuntimeException e) {
      fatalErrors.stopping();
      raft.close();
      applier.close();
      throw e;
    }
    EntryCodec.Content newest = raft.newest();
    if (newest != null) {
      stamper.observe(newest);
    }
  }

  long appliedIndex() {
    return applier.applied().index();
  }

  // The server depends on parts that also call it, so those get these methods instead of the field.

  private long commitIndex() {
    return raft.commitIndex();
  }

  private List<String> others() {
    return raft.others();
  }

  private boolean isAlone() {
    return raft.isAlone();
  }

  private void cut(long index, long keptBytes) {
    raft.cut(index, keptBytes);
  }
}
