package io.scheduleddb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.cluster.RebuildSourceSearch.Result;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.NodeIdentity;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Checks when the damaged node `n1` may discard its data.
class RebuildSourceSearchTest {
  private static final UUID OWN = new UUID(0, 1);
  private static final UUID OTHER = new UUID(0, 2);
  private static final Duration GAP = Duration.ofSeconds(10);

  private final Peers peers = new Peers();

  @Test
  void aLeaderThatVerifiesItsStoreIsTheSource() throws InterruptedException {
    responds("n2", OWN, "n3", "n1~x");
    responds("n3", OWN, "n3", "n1~x");
    assertEquals(new Result.Source("n3", OWN), search());
  }

  @Test
  void aFollowerWithoutALeaderIsNotUsedAsTheSource() throws InterruptedException {
    responds("n2", OWN, null, "n1~x");
    assertNone("no leader");
  }

  @Test
  void aLeaderThatDoesNotVerifyIsNotUsedAsTheSource() throws InterruptedException {
    responds("n2", OWN, "n2", "n1~x");
    peers.verifies = false;
    assertNone("did not verify");
  }

  @Test
  void aVerificationMayTakeLongerThanTheSearchAndOneRequest() throws InterruptedException {
    responds("n2", OWN, "n2", "n1~x");
    peers.timeouts = 2;
    assertEquals(new Result.Source("n2", OWN), search(Duration.ofSeconds(30)));
  }

  @Test
  void aRemovedNodeDoesNotRejoin() throws InterruptedException {
    responds("n2", OWN, "n2", "n2~x");
    assertNone("removed");
  }

  @Test
  void aRecoveredClusterIsTheSourceOnlyIfTheOldOneIsGone() throws InterruptedException {
    responds("n2", OTHER, "n2", "n2~x");
    assertEquals(new Result.Source("n2", OTHER), search());
    responds("n3", OWN, null, "n1~x");
    assertNone("no leader");
  }

  private void assertNone(String reason) throws InterruptedException {
    String actual = assertInstanceOf(Result.None.class, search()).reason();
    assertTrue(actual.contains(reason), actual);
  }

  private Result search() throws InterruptedException {
    return search(Duration.ZERO);
  }

  private Result search(Duration timeout) throws InterruptedException {
    return new RebuildSourceSearch(
            new NodeIdentity(peer("n1"), "c", GAP),
            MembershipState.NEW.joining(OWN).asMember(),
            List.of("n1", "n2"),
            peers,
            peers,
            ClusterOptions.DEFAULT)
        .search(timeout, () -> peers.nanoTime);
  }

  private void responds(String node, UUID cluster, @Nullable String leader, String member) {
    peers.statuses.put(
        node,
        new PeerStatus(
            peer(node),
            "c",
            cluster,
            GAP,
            PeerStatus.Stage.MEMBER,
            null,
            leader,
            Set.of(member),
            Instant.EPOCH,
            LogFormat.NEWEST,
            Set.of()));
  }

  private static Peer peer(String node) {
    return new Peer(node + "~x", node + ":1", node);
  }

  private static final class Peers implements PeerLink, Discovery {
    private final Map<String, PeerStatus> statuses = new ConcurrentHashMap<>();
    private boolean verifies = true;
    private int timeouts;
    private long nanoTime;

    @Override
    public Set<String> peers() {
      return Set.of("n3");
    }

    @Override
    public PeerStatus self(String address) {
      PeerStatus status = statuses.get(address);
      if (status == null) {
        throw new PeerLinkException("connection refused", false);
      }
      return status;
    }

    @Override
    public CompletableFuture<byte[]> send(
        String address, Topic topic, byte[] message, Duration timeout) {
      assertEquals(Topic.VERIFY, topic);
      if (timeouts-- > 0) {
        nanoTime += timeout.toNanos();
        return CompletableFuture.failedFuture(new PeerLinkException("timed out", true));
      }
      return verifies
          ? CompletableFuture.completedFuture(new byte[0])
          : CompletableFuture.failedFuture(new ProblemException(Problem.Kind.NOT_FOUND, "1.0"));
    }

    @Override
    public void join(String address, JoinRequest request, Duration timeout) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void remove(String address, String id, Duration timeout) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void lead(String address, @Nullable String id, Duration timeout) {
      throw new UnsupportedOperationException();
    }

    @Override
    public LogPosition download(String address, Path into) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }
}
