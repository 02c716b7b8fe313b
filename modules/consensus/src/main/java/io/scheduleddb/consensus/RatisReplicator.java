package io.scheduleddb.consensus;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Membership;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.consensus.address.PeerNames;
import io.scheduleddb.consensus.codec.EntryCodec;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.ClockGate;
import io.scheduleddb.consensus.leadership.EntryClock;
import io.scheduleddb.consensus.leadership.FormatNegotiation;
import io.scheduleddb.consensus.leadership.KnownCommitIndex;
import io.scheduleddb.consensus.leadership.LeaderChangeListener;
import io.scheduleddb.consensus.leadership.LeaderClockWatch;
import io.scheduleddb.consensus.leadership.LeaderExchange;
import io.scheduleddb.consensus.leadership.LeaderLease;
import io.scheduleddb.consensus.leadership.Leadership;
import io.scheduleddb.consensus.leadership.LeadershipTransfer;
import io.scheduleddb.consensus.leadership.MemberRoutes;
import io.scheduleddb.consensus.leadership.RoleReport;
import io.scheduleddb.consensus.logfile.CopyMark;
import io.scheduleddb.consensus.logfile.LogExtent;
import io.scheduleddb.consensus.quorum.ConsistentReads;
import io.scheduleddb.consensus.quorum.LeaderContact;
import io.scheduleddb.consensus.quorum.LeaderProbe;
import io.scheduleddb.consensus.quorum.MemberAnswers;
import io.scheduleddb.consensus.quorum.MemberPoll;
import io.scheduleddb.consensus.quorum.MemberPollLoop;
import io.scheduleddb.consensus.quorum.PeerRequestHandler;
import io.scheduleddb.consensus.quorum.PollQuestion;
import io.scheduleddb.consensus.quorum.PollResponder;
import io.scheduleddb.consensus.quorum.QuorumCheck;
import io.scheduleddb.consensus.quorum.ReadIndex;
import io.scheduleddb.consensus.quorum.VoterCapacity;
import io.scheduleddb.consensus.quorum.VoterClocks;
import io.scheduleddb.consensus.ratis.AddressAnnouncer;
import io.scheduleddb.consensus.ratis.ClusterViews;
import io.scheduleddb.consensus.ratis.FollowerWatch;
import io.scheduleddb.consensus.ratis.NodeTrouble;
import io.scheduleddb.consensus.ratis.RaftNode;
import io.scheduleddb.consensus.ratis.RatisMembership;
import io.scheduleddb.consensus.ratis.RatisStateMachine;
import io.scheduleddb.consensus.ratis.ReachabilityProbe;
import io.scheduleddb.consensus.ratis.RemovalNotice;
import io.scheduleddb.consensus.ratis.SnapshotInstaller;
import io.scheduleddb.consensus.ratis.SuccessorSelector;
import io.scheduleddb.consensus.ratis.Watchdog;
import io.scheduleddb.consensus.replication.Checkpoints;
import io.scheduleddb.consensus.replication.CommandAdmission;
import io.scheduleddb.consensus.replication.CommandForwarder;
import io.scheduleddb.consensus.replication.EntryStamper;
import io.scheduleddb.consensus.replication.FatalErrors;
import io.scheduleddb.consensus.replication.LogApplier;
import io.scheduleddb.consensus.replication.PendingRequests;
import io.scheduleddb.consensus.replication.Proposer;
import io.scheduleddb.consensus.replication.ReplicaCheck;
import io.scheduleddb.consensus.replication.ReplicaCheckTimer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The replicated log, on Apache Ratis. `DESIGN.md` of this module tells how a command goes
/// through.
public final class RatisReplicator implements Replicator {
  /// How long a stop waits for what has been submitted.
  private static final Duration DRAIN = Duration.ofSeconds(5);

  /// How long another node may take to be elected in the place of this one.
  private static final Duration HANDOVER = Duration.ofSeconds(3);

  private static final Logger LOG = LoggerFactory.getLogger(RatisReplicator.class);

  private final FatalErrors failure;
  private final Leadership leadership;
  private final LeaderLease fence;
  private final LogApplier applier;
  private final RaftNode raft;
  private final Proposer proposer;
  private final CommandForwarder submissions;
  private final ConsistentReads reads;
  private final PeerRequestHandler requestHandler;
  private final MemberPollLoop heart;
  private final LeadershipTransfer handover;
  private final RatisMembership members;
  private final SnapshotInstaller installer;
  private final AddressAnnouncer greeting;
  private final Watchdog watchdog;
  private final NodeTrouble trouble;
  private final ClusterViews views;
  private final LeaderExchange exchange;
  private final VoterCapacity capacity;

  RatisReplicator(RatisReplicatorBuilder given, LogExtent log) {
    ConsensusOptions options = given.options;
    StateMachine stateMachine = given.stateMachine;
    PeerLink link = given.link;
    failure = new FatalErrors(given.failStop);
    leadership = new Leadership(stateMachine);
    fence =
        new LeaderLease(
            options.pace().fence(), leadership, options.clock()::wall, System::nanoTime);
    EntryClock clock = new EntryClock(options.clock());
    PendingRequests requests = new PendingRequests(options.pace().request(), given.tracing);
    ReplicaCheck contents =
        new ReplicaCheck(failure, new CopyMark(options.raftDirectory()), given.telemetry);
    FormatNegotiation formats = new FormatNegotiation(this::others);
    ClockGate gate = new ClockGate(this::isAlone);
    EntryStamper stamper = new EntryStamper(clock, gate, leadership, formats, this::committed);
    applier =
        new LogApplier(
            stateMachine,
            given.telemetry,
            failure,
            new Checkpoints(options.limits(), stateMachine, log, given.capacity, this::cut),
            requests,
            contents);
    RemovalNotice departure = new RemovalNotice(given.removed);
    RoleReport roles = new RoleReport(leadership);
    PeerNames names = PeerNames.registered();
    installer = new SnapshotInstaller(options, stateMachine, link, applier);
    LeaderChangeListener known = new LeaderChangeListener(given.telemetry::leaderChanged);
    raft =
        new RaftNode(
            options,
            new RatisStateMachine(
                applier, leadership, stamper, failure, installer, departure, roles, known),
            given.telemetry::synced);
    installer.onNoRoom(given.noRoom);
    installer.askBy(raft::askForSnapshot);
    KnownCommitIndex committed = new KnownCommitIndex();
    open();
    EntryCodec.Content newest = raft.newest();
    if (newest != null) {
      stamper.saw(newest);
    }

    handover = new LeadershipTransfer(fence);
    MemberRoutes routes = new MemberRoutes(raft.division(), known);
    LeaderContact contact =
        new LeaderContact(
            new LeaderProbe(options.cluster(), raft.division(), routes, link),
            options.timing(),
            System::nanoTime);
    trouble = new NodeTrouble(failure, departure, committed, installer, options.clock());
    views =
        new ClusterViews(options, raft, applier, committed, trouble, departure, contents, contact);
    exchange = new LeaderExchange(options, routes, link, fence, this::others);
    greeting = new AddressAnnouncer(options, raft, routes, link, names);
    members =
        new RatisMembership(
            options.self(),
            raft.division(),
            handover,
            () -> touch(stamper),
            new SuccessorSelector(options, raft.division(), routes, link)::fittest,
            (peer, change) -> formats.admit(peer.id(), reads(link, peer), change));
    MemberAnswers answers = new MemberAnswers(raft.division(), formats);
    PollQuestion question =
        new PollQuestion(options, raft.division(), gate, clock, committed, contents, formats);
    VoterClocks clocks = new VoterClocks(options.clock(), gate, answers);
    capacity = new VoterCapacity(given.capacity);
    MemberPoll poll =
        new MemberPoll(
            leadership,
            fence,
            new QuorumCheck(raft.division(), routes, link, question, answers),
            answers,
            clocks,
            capacity,
            contents);
    ReadIndex readIndex =
        new ReadIndex(
            leadership,
            raft::commitIndex,
            () -> applier.applied().index(),
            raft::isAlone,
            poll::confirmed);
    proposer =
        new Proposer(
            options.limits(),
            stateMachine,
            stamper,
            new CommandAdmission(formats, capacity, given.holdsBack),
            failure,
            raft::append);
    submissions =
        new CommandForwarder(
            options, requests, leadership, proposer, routes, formats, link, failure);
    applier.onTerm(submissions::reached);
    reads = new ConsistentReads(options, readIndex, applier, leadership, routes, link);
    requestHandler =
        new PeerRequestHandler(
            options,
            proposer,
            readIndex,
            new PollResponder(
                options, raft.division(), clock, committed, contents, given.capacity, formats),
            routes,
            greeting,
            new ReachabilityProbe(raft));
    heart =
        new MemberPollLoop(
            leadership,
            List.of(
                poll::ask,
                contact::look,
                requests::expire,
                new LeaderClockWatch(leadership, gate, () -> giveWay(clocks.steadiest()))::look,
                new ReplicaCheckTimer(options.pace().check(), this)::look),
            failure);
    FollowerWatch followers =
        new FollowerWatch(
            views::now,
            new Channels(),
            peer -> answers(link, routes, peer),
            greeting.shutdowns()::includes);
    watchdog =
        new Watchdog(
            raft.division(),
            failure,
            departure,
            () -> {
              roles.look(raft.division());
              followers.look();
            });
    greeting.start();
  }

  private void open() {
    try {
      raft.start();
    } catch (RuntimeException e) {
      failure.stopping();
      raft.close();
      applier.close();
      throw e;
    }
  }

  private long committed() {
    return raft.commitIndex();
  }

  private final class Channels implements FollowerWatch.Channels {
    @Override
    public void reset(String peer) {
      raft.resetChannel(peer);
    }

    @Override
    public void handOver(Duration patience) {
      members.transfer(null, patience);
    }
  }

  /// Whether a member answers at its HTTP address, itself and not a new peer that is there now.
  private static boolean answers(PeerLink link, MemberRoutes routes, ClusterView.Member member) {
    String address = routes.address(RaftPeerId.valueOf(member.id()));
    try {
      return address != null && link.self(address).peer().id().equals(member.id());
    } catch (PeerLinkException | ProblemException e) {
      return false;
    }
  }

  /// The newest format of the log that a node reads which is to be a member.
  private static int reads(PeerLink link, Peer peer) {
    try {
      return link.self(peer.httpAddress()).logFormat();
    } catch (PeerLinkException e) {
      throw new ProblemException(
          Problem.Kind.UNAVAILABLE,
          "%s doesn't say at %s which version it runs: %s"
              .formatted(peer.id(), peer.httpAddress(), e.getMessage()));
    }
  }

  /// Gives the leadership to a voter, if this node has it and there is one.
  ///
  /// @param to null for the fittest
  private void giveWay(@Nullable String to) {
    try {
      members.transfer(to, HANDOVER);
    } catch (ProblemException e) {
      LOG.debug("the leadership stays: {}", e.getMessage());
    }
  }

  private void touch(EntryStamper stamper) {
    // What comes of it shows in what the followers have.
    var _ = raft.append(stamper.empty());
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

  @Override
  public boolean isUnderDiskPressure() {
    return capacity.isUnderPressure();
  }

  @Override
  public CompletableFuture<Reply> submit(Command command) {
    return submissions.submit(command);
  }

  @Override
  public CompletableFuture<Long> readable(Consistency consistency) {
    return reads.readable(consistency);
  }

  @Override
  public CompletableFuture<Long> reached(long index, Duration patience) {
    return reads.reached(index, patience);
  }

  @Override
  public boolean mayDeliver() {
    return raft.isAlone() ? leadership.leads() : fence.isOpen();
  }

  @Override
  public ClusterView view() {
    return views.now();
  }

  RaftServer.Division division() {
    return raft.division();
  }

  /// Sets what tells whether every delivery that this node has started is recorded: the leadership
  /// isn't handed over before, within reason.
  public void handOverWhen(BooleanSupplier settled) {
    handover.onlyWhen(settled);
  }

  /// Changes who takes part.
  public Membership membership() {
    return members;
  }

  /// Where members that make calls for the leader reach it.
  public CallExchange exchange() {
    return exchange;
  }

  /// Sets who answers them while this node leads.
  public void answerCalls(Function<byte[], CompletableFuture<byte[]>> answering) {
    requestHandler.answerCalls(answering);
  }

  /// Sets the scan that verifies this node's whole store when a damaged node asks for it.
  public void verifyWith(Supplier<CompletableFuture<Void>> scan) {
    requestHandler.verifyWith(scan);
  }

  /// Sets the source of the response to [PeerLink.Topic#KEYS].
  public void answerKeys(Supplier<byte[]> response) {
    requestHandler.answerKeys(response);
  }

  /// Sets a further reason why this node can't do its work; it returns null while there is none.
  public void troubleWhen(Supplier<@Nullable String> reason) {
    trouble.also(reason);
  }

  /// Returns whether a log message is about a member that was recently shut down gracefully.
  public boolean mentionsStoppedMember(String message) {
    return greeting.shutdowns().isMentionedIn(message);
  }

  /// Answers what other nodes ask of the log.
  public PeerLink.Handler linkHandler() {
    return requestHandler;
  }

  @Override
  public void close() {
    submissions.drain(DRAIN);
    failure.stopping();
    watchdog.close();
    greeting.close();
    installer.close();
    heart.close();
    giveWay(null);
    greeting.announceShutdown();
    submissions.close();
    proposer.close();
    raft.close();
    applier.close();
  }
}
