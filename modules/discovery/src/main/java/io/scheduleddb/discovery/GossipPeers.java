package io.scheduleddb.discovery;

import io.scheduleddb.api.cluster.Discovery;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The members of a [GossipGroup]. A background thread joins the group and keeps resolving the
/// seeds, because a seed node can restart with a new IP address.
final class GossipPeers implements Discovery {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Duration REFRESH = Duration.ofSeconds(5);

  private final String cluster;
  private final String http;
  private final int port;
  private final Set<HostPort> seeds;
  private final @Nullable TokenEncryption encryption;
  private final CountDownLatch firstAttemptDone = new CountDownLatch(1);
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final Thread refresher;
  private volatile @Nullable GossipGroup group;
  private volatile @Nullable String lastError;

  GossipPeers(
      String cluster,
      String http,
      int port,
      Set<HostPort> seeds,
      @Nullable TokenEncryption encryption) {
    this.cluster = cluster;
    this.http = http;
    this.port = port;
    this.seeds = Set.copyOf(seeds);
    this.encryption = encryption;
    this.refresher = Thread.ofPlatform().daemon().name("discovery-gossip").start(this::refreshLoop);
  }

  /// Returns the known peers immediately, except that the first call waits for the join.
  @Override
  public Set<String> peers() {
    try {
      if (!firstAttemptDone.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        return Set.of();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    GossipGroup joined = group;
    return joined == null ? Set.of() : joined.members();
  }

  @Override
  public @Nullable String lastError() {
    GossipGroup joined = group;
    if (joined == null || joined.members().size() > 1 || seeds.size() == 1) {
      return lastError;
    }
    return "no other member of the group responds at "
        + seeds
        + (encryption != null && encryption.hasRejectedMessage()
            ? ", and messages with a different CLUSTER_TOKEN were received"
            : "");
  }

  /// Refreshes the group until [#close] is called.
  private void refreshLoop() {
    try {
      do {
        refresh();
        firstAttemptDone.countDown();
      } while (!stopped.await(REFRESH.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    GossipGroup joined = group;
    if (joined != null) {
      joined.close();
    }
  }

  private void refresh() throws InterruptedException {
    try {
      GossipGroup joined = group;
      if (joined == null) {
        group = new GossipGroup(cluster, http, port, seeds, encryption);
        lastError = null;
      } else {
        int unresolved = joined.seed(seeds);
        lastError = unresolved == seeds.size() ? "none of " + seeds + " can be resolved" : null;
      }
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      lastError = "GOSSIP_PORT " + port + " can't be used: " + e.getMessage();
    }
  }

  /// Leaves the group and waits until that is done. The other members notification immediately,
  /// instead of after missed heartbeats.
  @Override
  public void close() {
    stopped.countDown();
    try {
      if (!refresher.join(TIMEOUT)) {
        refresher.interrupt();
      }
    } catch (InterruptedException e) {
      refresher.interrupt();
      Thread.currentThread().interrupt();
    }
  }
}
