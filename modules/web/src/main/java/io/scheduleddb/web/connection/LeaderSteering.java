package io.scheduleddb.web.connection;

import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.api.log.Replicator;
import java.time.Duration;
import java.util.function.LongSupplier;

/// Moves busy connections from a follower to the leader, for any HTTP client.
///
/// A write through a follower is slower and takes more CPU time, because it is forwarded. A
/// Kubernetes Service picks a node for each connection, and clients reuse their connections. So if
/// followers close theirs after a few writes and the leader doesn't, they collect at the leader.
///
/// A client that has a follower's own URL, or a proxy that balances each request, reconnects in
/// vain, and the node can't tell it from other clients. Early closes are therefore rate-limited,
/// more strictly with TLS, whose handshake costs more than a write. Such a client can use up that
/// rate, but it only delays the others: every connection is closed after [#MAX_WRITES].
///
/// Nothing is closed while a member doesn't respond. A Service keeps routing to a frozen node for
/// many seconds, so a client that has just escaped from it could be sent back.
///
/// Thread-safe.
public final class LeaderSteering {
  /// The forwarded writes on a connection between two attempts to close it.
  private static final int WRITES_PER_CHECK = 8;

  /// The forwarded writes after which a connection is closed regardless of the rate limit. A TLS
  /// handshake is a negligible part of their cost.
  static final int MAX_WRITES = 512;

  private static final Rate PLAIN = new Rate(200, Duration.ofMillis(200));
  private static final Rate TLS = new Rate(32, Duration.ofSeconds(10));

  /// A limit on early closes.
  ///
  /// @param burst how many a node allows at once, as after a failover
  /// @param interval the time in which it earns another
  private record Rate(int burst, Duration interval) {}

  private final LongSupplier nanoTime;
  private final Rate rate;

  /// The time from which the whole burst is available again.
  private long refilledAtNanos;

  /// @param nanoTime a monotonic clock
  /// @param tls whether clients connect with TLS
  public LeaderSteering(LongSupplier nanoTime, boolean tls) {
    this.nanoTime = nanoTime;
    rate = tls ? TLS : PLAIN;
    refilledAtNanos = nanoTime.getAsLong();
  }

  /// Counts a client's successful write on the current thread's connection, and returns whether its
  /// response should close the connection.
  public boolean closesAfterWrite(Replicator replicator) {
    ClientConnection connection = ClientConnection.current();
    if (connection == null || replicator.mayDeliver()) {
      return false;
    }
    long writes = connection.countForwardedWrite();
    return writes % WRITES_PER_CHECK == 0
        && followsInRespondingCluster(replicator.view())
        && closesAfter(writes)
        && !connection.hasPipelinedRequest();
  }

  private static boolean followsInRespondingCluster(ClusterView view) {
    return !view.leads()
        && view.members().stream()
            .map(ClusterView.Member::status)
            .noneMatch(status -> status == MemberStatus.DOWN || status == MemberStatus.UNKNOWN);
  }

  /// Returns whether to close a connection with this many forwarded writes, and charges an early
  /// close to the rate limit.
  boolean closesAfter(long writes) {
    return writes >= MAX_WRITES || tryAcquire();
  }

  private synchronized boolean tryAcquire() {
    long now = nanoTime.getAsLong();
    long intervalNanos = rate.interval().toNanos();
    long debtNanos = Math.max(0, refilledAtNanos - now) + intervalNanos;
    if (debtNanos > rate.burst() * intervalNanos) {
      return false;
    }
    refilledAtNanos = now + debtNanos;
    return true;
  }
}
