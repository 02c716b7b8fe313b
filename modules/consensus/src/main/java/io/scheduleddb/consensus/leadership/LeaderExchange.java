package io.scheduleddb.consensus.leadership;

import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.config.ConsensusOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// The channel between the leader and the members that make calls for it. Thread-safe.
public final class LeaderExchange implements CallExchange {
  private final String cluster;
  private final MemberRoutes routes;
  private final PeerLink link;
  private final FenceWindow fenceWindow;
  private final Supplier<List<String>> others;
  private final ElapsedTime time;

  /// @param others supplies the peer IDs of the other members
  public LeaderExchange(
      ConsensusOptions options,
      MemberRoutes routes,
      PeerLink link,
      FenceWindow fenceWindow,
      Supplier<List<String>> others) {
    this.cluster = options.cluster().toString();
    this.routes = routes;
    this.link = link;
    this.fenceWindow = fenceWindow;
    this.others = others;
    this.time = new ElapsedTime(options.clock()::wall, System::nanoTime);
  }

  @Override
  public long leader() {
    MemberRoutes.Leader leader = routes.leader();
    return leader == null ? NOBODY : leader.term();
  }

  @Override
  public CompletableFuture<byte[]> ask(byte[] message, Duration timeout) {
    MemberRoutes.Leader leader = routes.leader();
    return leader == null
        ? CompletableFuture.failedFuture(new PeerLinkException("there is no leader", true))
        : link.send(
            leader.address(),
            PeerLink.Topic.CALLS,
            PeerMessages.write(new PeerMessages.Calls(cluster, message)),
            timeout);
  }

  @Override
  public List<String> others() {
    return others.get().stream().map(Peer::nodeOf).toList();
  }

  @Override
  public long confirmedFor() {
    return fenceWindow.left();
  }

  @Override
  public long nanos() {
    return time.nanos();
  }
}
