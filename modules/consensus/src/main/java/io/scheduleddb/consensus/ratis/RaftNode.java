package io.scheduleddb.consensus.ratis;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.consensus.codec.EntryCodec;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.logfile.GroupDirectory;
import io.scheduleddb.consensus.logfile.LogTail;
import io.scheduleddb.consensus.logfile.SingleVoterConfiguration;
import io.scheduleddb.consensus.replication.NotAppendedException;
import io.scheduleddb.consensus.replication.ProposalBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.server.impl.LeaderRequests;
import org.apache.ratis.server.impl.ListenerSupport;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.util.ExitUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node's Ratis server and its single group. Starts the server, appends entries and compacts
/// the log. Thread-safe.
public final class RaftNode implements AutoCloseable {
  // The logger name appears in logs, so it is independent of the class name.
  private static final Logger LOG = LoggerFactory.getLogger("io.scheduleddb.consensus.RaftNode");

  /// Ratis throws `ResourceUnavailableException` both before and after appending an entry. This
  /// message identifies the case in which nothing was appended.
  private static final String NO_PERMIT = "Failed to acquire a pending write request";

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  /// How long a leader waits for a member that has just started to respond, before it recreates the
  /// channel to that member.
  private static final Duration RECONNECT_WAIT = Duration.ofSeconds(2);

  /// The maximum number of Ratis' own entries to skip when searching backward for the newest entry
  /// with commands.
  private static final int LOOK_BACK = 1_000;

  /// The maximum size of the log that a leader retains for lagging members. Free disk space limits
  /// it further.
  private static final long MAX_RETAINED_BYTES = 1L << 30;

  private final Path segments;
  private final int keptEntries;
  private final Consumer<Duration> syncs;
  private final Predicate<String> isStopped;
  private final RaftGroupId group;
  private final ClientId client = ClientId.randomId();
  private final TransferGate transferGate = new TransferGate();
  private final RaftRequestExecutor requests = new RaftRequestExecutor();
  private final RaftServer server;
  private final RaftServer.Division division;

  /// @param syncs receives the duration of each log sync
  public RaftNode(
      ConsensusOptions options,
      RatisStateMachine stateMachine,
      PromptGrpc.Pacing pacing,
      Consumer<Duration> syncs) {
    // Keep Ratis from calling System.exit; the watchdog detects the attempt and ends the process.
    ExitUtils.disableSystemExit();
    ExitUtils.clear();
    this.syncs = syncs;
    isStopped = pacing.isStopped();
    segments = options.segments();
    keptEntries = options.limits().keptEntries();
    group = RaftGroupId.valueOf(options.cluster());
    GroupDirectory directory = GroupDirectory.of(options);
    if (directory.discardDamagedConfiguration()) {
      LOG.warn(
          "deleted {} because it was damaged; using the members in the log",
          directory.configurationFile());
    }
    RaftProperties properties = RatisSettings.of(options);
    try {
      server =
          RaftServer.newBuilder()
              .setServerId(RaftPeerId.valueOf(options.self().id()))
              .setGroup(firstMembers(options))
              .setOption(StartupOption.RECOVER)
              .setProperties(properties)
              .setParameters(
                  RatisSettings.parameters(
                      options,
                      () -> stateMachine.getLastAppliedTermIndex().getIndex(),
                      pacing,
                      requests,
                      this::hasMember))
              .setStateMachineRegistry(_ -> {
                RatisSettings.betweenServerAndGroup(properties, options.timing());
                return stateMachine;
              })
              .build();
      division = server.getDivision(group);
      ListenerSupport.install(division);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot initialize Ratis in " + options.raftDirectory(), e);
    }
  }

  /// Returns the members that Ratis assumes if the disk has no configuration.
  ///
  /// - A founder starts with itself.
  /// - A joining node starts with no members, so it stays passive until it is added.
  /// - A node that has a log starts with no members. If the log is unreadable, staying passive is
  ///   safe.
  private static RaftGroup firstMembers(ConsensusOptions options) {
    RaftGroupId id = RaftGroupId.valueOf(options.cluster());
    if (!GroupDirectory.of(options).isBlank()) {
      return RaftGroup.valueOf(id);
    }
    return options.founder()
        ? RaftGroup.valueOf(id, SingleVoterConfiguration.peer(options.self(), 0))
        : RaftGroup.valueOf(id);
  }

  public void start() {
    try {
      server.start();
      ListenerSupport.afterStart(division);
      requests.watch(division);
      RatisMeters.onSync(division.getRaftLog(), syncs);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open the log", e);
    } catch (CompletionException e) {
      throw new IllegalStateException("cannot open the log", e.getCause());
    } catch (ExitUtils.ExitException e) {
      throw new IllegalStateException(
          "cannot bind the Raft port; if it is in use, set RAFT_PORT to a free port", e);
    }
  }

  public RaftServer.Division division() {
    return division;
  }

  TransferGate transferGate() {
    return transferGate;
  }

  /// Appends a batch before returning, so calls from one thread keep their order. The calling
  /// thread must not be interrupted, because Ratis would treat that as a failure of the log.
  public CompletableFuture<?> append(ProposalBatch batch) {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(server.getId())
            .setGroupId(group)
            .setCallId(CallId.getAndIncrement())
            .setMessage(batch)
            .setType(RaftClientRequest.writeRequestType())
            .build();
    if (!transferGate.tryBeginAppend(division.getInfo().getCurrentTerm())) {
      return CompletableFuture.failedFuture(
          new NotAppendedException("a leadership transfer is in progress"));
    }
    try {
      // The server's own method would pass the request to another thread and wait for it.
      return ((RaftClientAsynchronousProtocol) division)
          .submitClientRequestAsync(request)
          .handle(RaftNode::requireSuccess);
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.failedFuture(refusal(e));
    } finally {
      transferGate.endAppend();
    }
  }

  private static RaftClientReply requireSuccess(RaftClientReply reply, Throwable failure) {
    if (failure != null) {
      throw new CompletionException(refusal(failure));
    }
    if (!reply.isSuccess()) {
      throw new CompletionException(refusal(reply.getException()));
    }
    return reply;
  }

  /// Translates a Ratis failure. Returns [NotAppendedException] only if it is certain that nothing
  /// was appended. `NotLeaderException` doesn't prove that, because a deposed leader also throws it
  /// for requests that it has appended. Likewise, a leader that is shutting down throws
  /// `ResourceUnavailableException` for appended requests, so the exception's message must be
  /// checked.
  static RuntimeException refusal(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    LOG.debug("Ratis rejected an append", cause);
    String why = "the append to the log failed: " + cause.getClass().getSimpleName();
    return cause instanceof LeaderNotReadyException
            || cause instanceof LeaderSteppingDownException
            || cause instanceof ResourceUnavailableException
                && String.valueOf(cause.getMessage()).contains(NO_PERMIT)
        ? new NotAppendedException(why)
        : new ProblemException(Problem.Kind.UNAVAILABLE, why);
  }

  /// Returns the commit index as known to this node.
  public long commitIndex() {
    return division.getRaftLog().getLastCommittedIndex();
  }

  /// Returns whether this node is the only member and no membership change is in progress.
  public boolean isAlone() {
    RaftConfiguration now = division.getRaftConf();
    return now.getCurrentPeers().size() == 1
        && now.getAllPeers(RaftPeerRole.LISTENER).isEmpty()
        && now.getPreviousPeers().isEmpty();
  }

  private boolean hasMember(String id) {
    return others().contains(id);
  }

  /// Returns the peer IDs of all other members.
  public List<String> others() {
    RaftConfiguration now = division.getRaftConf();
    return Stream.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
        .flatMap(role -> now.getAllPeers(role).stream())
        .map(peer -> peer.getId().toString())
        .filter(id -> !id.equals(division.getId().toString()))
        .distinct()
        .toList();
  }

  /// Returns the newest log entry that has commands, or null if there is none.
  public EntryCodec.@Nullable Content newest() {
    RaftLog log = division.getRaftLog();
    long last = log.getNextIndex() - 1;
    try {
      for (long i = last; i >= Math.max(log.getStartIndex(), last - LOOK_BACK); i--) {
        LogEntryProto entry = log.get(i);
        if (entry != null && entry.hasStateMachineLogEntry()) {
          EntryCodec.Content read = EntryCodec.read(entry.getStateMachineLogEntry().getLogData());
          if (!read.commands().isEmpty()) {
            return read;
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the log", e);
    }
    return null;
  }

  /// Drops whole log segments up to `index`, except for entries that other nodes may need. Up to a
  /// size limit, a leader retains the entries that responsive but lagging members need. Otherwise a
  /// member that has just downloaded a snapshot would find the log compacted again, and would
  /// download forever. Nothing is retained for unresponsive or stopped members.
  ///
  /// @param keptBytes the size limit for the newest entries, which are kept for nodes that were
  ///   briefly down
  public void cut(long index, long keptBytes) {
    long maxRetainedBytes = Math.min(MAX_RETAINED_BYTES, segments.toFile().getUsableSpace());
    long needed = sizeOfLog() > maxRetainedBytes ? Long.MAX_VALUE : neededByOthers();
    long old =
        Math.max(
            division.getRaftLog().getNextIndex() - 1 - keptEntries,
            LogTail.excessThrough(segments, keptBytes));
    // Ignore the result. Ratis logs a failure, and the next compaction drops these segments.
    var _ = division.getRaftLog().purge(Math.min(Math.min(index, old), needed));
  }

  private long neededByOthers() {
    return matchIndexes().entrySet().stream()
        .filter(each -> !isStopped.test(each.getKey()))
        .mapToLong(Map.Entry::getValue)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /// Returns the last index of each responsive follower, by peer ID.
  public Map<String, Long> matchIndexes() {
    return FollowerProgress.of(division.getInfo()).entrySet().stream()
        .filter(each -> each.getValue().isResponsive())
        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().matchIndex()));
  }

  private long sizeOfLog() {
    try (Stream<Path> files = Files.list(segments)) {
      return files.mapToLong(each -> each.toFile().length()).sum();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot determine the size of the log", e);
    }
  }

  /// Sends this node a snapshot notification on behalf of the leader, as if the leader's log began
  /// at `first`. Does nothing if no leader is known.
  public void askForSnapshot(long first) throws IOException {
    long term = division.getInfo().getCurrentTerm();
    RaftPeerId leader = division.getInfo().getLeaderId();
    if (leader == null || leader.equals(division.getId())) {
      return;
    }
    RaftGroupMemberId from = RaftGroupMemberId.valueOf(leader, group);
    InstallSnapshotRequestProto.Builder request =
        InstallSnapshotRequestProto.newBuilder()
            .setServerRequest(
                ClientProtoUtils.toRaftRpcRequestProtoBuilder(from, division.getId())
                    .setCallId(CallId.getAndIncrement()))
            .setLeaderTerm(term);
    request
        .getNotificationBuilder()
        .setFirstAvailableTermIndex(TermIndex.valueOf(term, first).toProto());
    var _ = LeaderRequests.installSnapshot(server, request.build());
  }

  /// Discards the channel to a peer, so that the next message resolves its address and reconnects.
  public void resetChannel(String peer) {
    if (server.getServerRpc() instanceof RaftServerRpcWithProxy<?, ?> rpc) {
      rpc.getProxies().resetProxy(RaftPeerId.valueOf(peer));
    }
  }

  /// Recreates the channel to a peer that has just started. A leader first waits briefly, and keeps
  /// the channel if the peer responds. The peer normally does respond, unless the channel is stuck
  /// on its old address. May block.
  void renewChannel(String peer) {
    if (division.getInfo().isLeader()) {
      LockSupport.parkNanos(this, RECONNECT_WAIT.toNanos());
      FollowerProgress.Known known = FollowerProgress.of(division.getInfo()).get(peer);
      if (known != null && known.isResponsive()) {
        return;
      }
    }
    resetChannel(peer);
  }

  /// Syncs and closes the log. Has a timeout, because Ratis waits for entries that may never be
  /// applied.
  @Override
  public void close() {
    Thread closing = Thread.ofPlatform().name("ratis-close").daemon().start(this::closeServer);
    try {
      if (!closing.join(CLOSE_TIMEOUT)) {
        LOG.warn("Timed out waiting for Ratis to close");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void closeServer() {
    try {
      server.close();
    } catch (IOException e) {
      LOG.warn("The log was not closed cleanly", e);
    }
  }
}
