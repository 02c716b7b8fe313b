package io.scheduleddb.consensus.leadership;

import io.scheduleddb.api.Event;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.MemberRoutes.Leader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Tracks whether this node can forward requests to a leader, for the readiness check ([#trouble])
/// and for the requests themselves ([#refusal]).
///
/// Knowing who leads isn't enough: this node may receive the leader's messages even though its own
/// requests to the leader fail. A follower therefore probes the leader once a second, over the same
/// link that it uses to forward requests. Contact counts as lost only when no probe has succeeded
/// for the grace period. That period is longer than an ordinary election. A node that has just
/// started has no contact.
///
/// Requests wait out an ordinary election too. That wait counts from the loss of the leader, not
/// from each request, so that a node that is cut off doesn't hold up callers who could use another.
///
/// [#look] is called by one thread; the rest is thread-safe.
public final class LeaderContact {
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MIN_GRACE_PERIOD = Duration.ofSeconds(5);

  /// The length of the grace period in election timeouts: one to detect the loss of the leader, one
  /// for a split vote, one for a second round, and one to spare.
  private static final int ELECTION_TIMEOUTS = 4;

  /// How long requests wait for a leader once its loss has been detected: at least this long, and
  /// the election timeouts that remain of the grace period.
  private static final Duration MIN_ELECTION = Duration.ofSeconds(3);

  /// Enough time for an election when all nodes start together.
  private static final Duration FIRST_ELECTION = Duration.ofSeconds(1);

  private final Cluster cluster;
  private final Duration gracePeriod;
  private final Duration election;
  private final LongSupplier nanoTime;
  private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
  private volatile @Nullable Long lastContactNanos;
  private volatile @Nullable Failure lastFailure;

  /// Null if there was a leader at the last look.
  private volatile @Nullable Absence absence;

  private boolean warned;

  /// The consecutive failed probes of one leader.
  ///
  /// @param sinceNanos when the first was sent
  private record Failure(Leader leader, long sinceNanos, String message) {}

  /// A time without a known leader.
  ///
  /// @param refuseAtNanos when requests stop waiting for one
  private record Absence(long refuseAtNanos, String reason) {}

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
    this.gracePeriod = longer(MIN_GRACE_PERIOD, timing.max().multipliedBy(ELECTION_TIMEOUTS));
    this.election = longer(MIN_ELECTION, timing.max().multipliedBy(ELECTION_TIMEOUTS - 1));
    this.absence =
        absence(FIRST_ELECTION, "this node has just started and has not found the leader yet");
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  private Absence absence(Duration wait, String reason) {
    return new Absence(nanoTime.getAsLong() + wait.toNanos(), reason);
  }

  /// Passes the [#refusal] to `listener` at each look for as long as there is one, so that it can
  /// end the requests that are already waiting. It must not block.
  public void whileRefusing(Consumer<String> listener) {
    listeners.add(listener);
  }

  /// Probes the leader unless there was contact within the last second. Called twice a second.
  public void look() {
    Leader leader = cluster.leader();
    boolean leads = cluster.leads();
    if (leads || leader != null) {
      absence = null;
    } else if (absence == null) {
      absence = absence(election, "this node has no leader");
    }
    if (leads) {
      succeeded();
    } else if (leader != null && !hadContactWithin(PROBE_INTERVAL)) {
      long sent = nanoTime.getAsLong();
      var _ = cluster.probe(leader, gracePeriod).whenComplete((_, e) -> probed(leader, sent, e));
    }
    String refusal = refusal();
    if (refusal != null) {
      listeners.forEach(listener -> listener.accept(refusal));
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

  private void probed(Leader leader, long sentNanos, @Nullable Throwable failure) {
    if (failure == null) {
      succeeded();
    } else {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
      Failure earlier = failureOf(leader);
      String message = String.valueOf(cause == null ? null : cause.getMessage());
      lastFailure = new Failure(leader, earlier == null ? sentNanos : earlier.sinceNanos, message);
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
    Failure failure = failureOf(leader);
    return unreachable(leader, failure == null ? "no response yet" : failure.message);
  }

  /// Returns why a request that needs the leader must fail at once, or null if it may wait.
  public @Nullable String refusal() {
    if (cluster.leads()) {
      return null;
    }
    Leader leader = cluster.leader();
    if (leader == null) {
      Absence current = absence;
      return current == null || nanoTime.getAsLong() - current.refuseAtNanos < 0
          ? null
          : current.reason;
    }
    Failure failure = failureOf(leader);
    if (failure == null || hadContactWithin(gracePeriod)) {
      return null;
    }
    // The first probes of a new leader fail until it has applied the entries of earlier terms.
    boolean isLasting = nanoTime.getAsLong() - failure.sinceNanos >= gracePeriod.toNanos();
    return isLasting ? unreachable(leader, failure.message) : null;
  }

  private @Nullable Failure failureOf(Leader leader) {
    Failure failure = lastFailure;
    return failure != null && failure.leader.equals(leader) ? failure : null;
  }

  private static String unreachable(Leader leader, String failure) {
    return "this node can't reach the leader %s at %s: %s"
        .formatted(leader.node(), leader.address(), failure);
  }
}
