package io.scheduleddb.consensus;

import io.scheduleddb.api.log.Peer;
import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.logfile.SingleVoterConfiguration;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/// A real node whose other members are played by the test ([StagedPeer]). They never respond to the
/// node's requests, and its election timeout doesn't pass during a test.
final class StagedFollower implements AutoCloseable {
  static final String SELF = "self";

  final CompletableFuture<String> failed = new CompletableFuture<>();
  final ConsensusOptions options;
  final RaftServer.Division division;
  private final RatisReplicator replicator;
  private final ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<StagedPeer> peers = new ArrayList<>();
  private final List<Socket> accepted = new ArrayList<>();

  StagedFollower(Path directory) throws IOException {
    int port = TestNodes.freePort();
    options =
        new ConsensusOptions(
            new Peer(SELF, "127.0.0.1:" + port, "http-" + SELF),
            UUID.randomUUID(),
            false,
            "127.0.0.1",
            port,
            directory.resolve("raft"),
            ConsensusOptions.Limits.DEFAULT,
            ConsensusOptions.Timing.of(Duration.ofMinutes(10)),
            ConsensusOptions.Pace.DEFAULT,
            new ClusterClock(InstantSource.system(), System::nanoTime),
            null);
    replicator =
        TestNodes.start(options, new FileStateMachine(), (what, _) -> failed.complete(what));
    division = replicator.division();
  }

  /// Opens a new connection on behalf of the member `id`.
  StagedPeer connect(String id) {
    peers.add(new StagedPeer(id, options));
    return peers.getLast();
  }

  RaftLog log() {
    return division.getRaftLog();
  }

  /// Returns an entry that makes this node and `others` the voters.
  LogEntryProto configuration(long term, long index, String... others) {
    RaftConfigurationProto.Builder voters = RaftConfigurationProto.newBuilder();
    voters.addPeers(SingleVoterConfiguration.peer(options.self(), 0).getRaftPeerProto());
    for (String id : others) {
      Peer peer = new Peer(id, "127.0.0.1:" + silent.getLocalPort(), "http-" + id);
      voters.addPeers(SingleVoterConfiguration.peer(peer, 0).getRaftPeerProto());
    }
    return StagedPeer.entry(term, index).toBuilder().setConfigurationEntry(voters).build();
  }

  List<String> voters() {
    return division.getRaftConf().getCurrentPeers().stream()
        .map(peer -> peer.getId().toString())
        .sorted()
        .toList();
  }

  /// Starts a pre-vote, as the election timeout does.
  void timeOut() throws ReflectiveOperationException {
    Method change = division.getClass().getDeclaredMethod("changeToCandidate", boolean.class);
    change.setAccessible(true);
    change.invoke(division, false);
  }

  /// Waits until this node connects to another member, such as for a pre-vote.
  void awaitConnection() throws IOException {
    silent.setSoTimeout((int) TestCluster.WAIT_TIMEOUT.toMillis());
    accepted.add(silent.accept());
  }

  void awaitFollowing() {
    Await.SHORT.until("the node follows", () -> division.getInfo().isFollower());
  }

  @Override
  public void close() throws IOException {
    peers.forEach(StagedPeer::close);
    silent.close();
    for (Socket socket : accepted) {
      socket.close();
    }
    replicator.close();
  }
}
