package io.scheduleddb.consensus.leadership;

import io.scheduleddb.api.Event;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.MemberRoutes.Leader;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Tracks whether this node can forward requests to a leader. The readiness check uses the result.
///
/// Knowing who leads isn't enough: this node may receive the leader's messages even though its own
/// requests to the leader fail. A follower therefore probes the leader once a second, over the same
/// link that it uses to forward requests. Contact counts as lost only when no probe has succeeded
/// for the grace period. That period is longer than an ordinary election, during which requests
/// simply wait for the new leader. A node that has just started has no contact.
///
/// [#look] is called by one thread; the rest is thread-safe.
public final class LeaderContact {
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MIN_GRACE_PERIOD = Duration.ofSeconds(5);

  /// The length of the grace period in election timeouts: one to detect the loss of the leader, one
  /// for a split vote, one for a second round, and one to spare.
  private static final int ELECTION_TIMEOUTS = 4;

  private final Cluster cluster;
  private final Duration gracePeriod;
  private final LongSupplier nanoTime;
  private volatile @Nullable Long lastContactNanos;
  private volatile @Nullable String lastFailure;
  private boolean warned;

  /// This node's view of the leader.
  public interface Cluster {
    boolean leads();

    /// Returns the leader that this node follows, or null if there is none.
    @Nullable Leader leader();

    /// Sends a request that succeeds only if `leader` leads. Doesn't block.
    CompletableFuture<?> probe(Leader leader, Duration timeout);
  }

  /// @param nanoTime a monotonic clock
  public LeaderContact(Cluster cluster, ConsensusOptions.Timing timing, LongSupplier nanoTime) {
    this.cluster = cluster;
    this.nanoTime = nanoTime;
    Duration elections = timing.max().multipliedBy(ELECTION_TIMEOUTS);
    this.gracePeriod = elections.compareTo(MIN_GRACE_PERIOD) > 0 ? elections : MIN_GRACE_PERIOD;
  }

  /// Probes the leader unless there was contact within the last second. Called twice a second.
  public void look() {
    Leader leader = cluster.leader();
    if (cluster.leads()) {
      succeeded();
    } else if (leader != null && !hadContactWithin(PROBE_INTERVAL)) {
      var _ = cluster.probe(leader, gracePeriod).whenComplete((_, failure) -> probed(failure));
    }
    String trouble = lastContactNanos == null ? null : trouble();
    if (trouble != null && !warned) {
      Event.of("leader-unreachable")
          .with("seconds", gracePeriod.toSeconds())
          .with("reason", trouble)
          .warn("this node has lost contact with the leader and can't accept writes");
    }
    warned = trouble != null;
  }

  private void probed(@Nullable Throwable failure) {
    if (failure == null) {
      succeeded();
    } else {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
      lastFailure = cause == null ? null : cause.getMessage();
    }
  }

  private void succeeded() {
    lastContactNanos = nanoTime.getAsLong();
    lastFailure = null;
  }

  private boolean hadContactWithin(Duration period) {
    Long last = lastContactNanos;
    return last != null && nanoTime.getAsLong() - last < period.toNanos();
  }

  /// Returns why this node has no contact with a leader, or null if it has contact.
  public @Nullable String trouble() {
    if (cluster.leads() || hadContactWithin(gracePeriod)) {
      return null;
    }
    Leader leader = cluster.leader();
    if (leader == null) {
      return "there is no leader";
    }
    String failure = lastFailure;
    return "this node can't reach the leader %s at %s: %s"
        .formatted(leader.node(), leader.address(), failure == null ? "no response yet" : failure);
  }
}
