package io.scheduleddb.cluster;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.Problem.Kind;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.ClusterService;
import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLink.JoinRequest;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.cluster.PeerStatus.Stage;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Membership;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.cluster.membership.ClusterJoiner;
import io.scheduleddb.cluster.membership.GracefulLeave;
import io.scheduleddb.cluster.membership.MembershipController;
import io.scheduleddb.cluster.membership.MembershipForwarder;
import io.scheduleddb.cluster.membership.MembershipLoop;
import io.scheduleddb.cluster.membership.MembershipRequest;
import io.scheduleddb.cluster.membership.RunningMembership;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.MembershipStateStore;
import io.scheduleddb.cluster.node.NodeIdentity;
import io.scheduleddb.cluster.peer.ClusterSearch;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Implements [ClusterService]. This service reports the node's status from startup onward. Once
/// the log is running, the service also executes membership requests from users and other nodes, or
/// forwards them to the leader. Thread-safe.
public final class MemberClusterService implements ClusterService, AutoCloseable {
  private static final Duration RETRY_DELAY = Duration.ofMillis(200);
  private static final String SHUTTING_DOWN = "this node is shutting down";

  private final NodeIdentity self;
  private final MembershipStateStore store;
  private final ClusterOptions options;
  private final InstantSource clock;
  private final Discovery discovery;
  private final PeerLink link;
  private final FailStop failStop;
  private volatile @Nullable ClusterFormation formation;
  private volatile @Nullable RunningMembership membership;
  private volatile boolean closed;

  /// @param discovery queried for peers only by the `membership` thread, once [#run] has been
  ///   called
  /// @param failStop notified if that thread fails
  public MemberClusterService(
      NodeIdentity self,
      MembershipStateStore store,
      ClusterOptions options,
      InstantSource clock,
      Discovery discovery,
      PeerLink link,
      FailStop failStop) {
    this.self = self;
    this.store = store;
    this.options = options;
    this.clock = clock;
    this.discovery = discovery;
    this.link = link;
    this.failStop = failStop;
  }

  /// Makes [#waitingFor] report on this formation until the log is running.
  public void forming(ClusterFormation running) {
    formation = running;
  }

  /// Starts the `membership` thread, which makes this node a member and, on the leader, manages the
  /// other members. Call this method once, when the log is running and the stored state names a
  /// cluster.
  ///
  /// @param hint the address of the node through which the cluster was found, or null
  /// @param onRemoved called once on that thread when this node learns that it was removed; must
  ///   not block
  public void run(
      Replicator replicator, Membership members, @Nullable String hint, Runnable onRemoved) {
    UUID cluster = store.standing().cluster();
    Invariant.check(
        cluster != null && membership == null,
        "run requires a cluster and must be called once",
        self);
    JoinRequest request = self.joining(Objects.requireNonNull(cluster));
    MembershipController controller =
        new MembershipController(replicator, members, discovery, link, options);
    ClusterSearch search = new ClusterSearch(request, discovery, link, options, hint);
    ClusterJoiner joiner =
        new ClusterJoiner(request, store, replicator, controller, link, search, options, onRemoved);
    RunningMembership running =
        new RunningMembership(
            replicator,
            joiner,
            controller,
            new MembershipForwarder(self.peer().httpAddress(), link, options),
            new MembershipLoop(joiner, controller, options.step(), clock, failStop),
            options);
    membership = running;
    running.start();
  }

  @Override
  public PeerStatus self() {
    MembershipState state = store.standing();
    RunningMembership now = membership;
    ClusterView view = now == null ? null : now.view();
    return new PeerStatus(
        self.peer(),
        self.clusterName(),
        state.cluster(),
        self.slotGap(),
        stage(state),
        state.endorses(),
        view == null ? null : leader(view),
        view == null ? Set.of() : ids(view),
        clock.instant(),
        LogFormat.NEWEST,
        view == null ? Set.of() : addresses(view));
  }

  private static Stage stage(MembershipState state) {
    if (state.removed()) {
      return Stage.REMOVED;
    }
    return state.cluster() == null ? Stage.FORMING : Stage.MEMBER;
  }

  private @Nullable String leader(ClusterView view) {
    return view.leads() ? self.peer().httpAddress() : view.leaderAddress();
  }

  private static Set<String> addresses(ClusterView view) {
    return view.members().stream()
        .map(Member::httpAddress)
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }

  private static Set<String> ids(ClusterView view) {
    return view.members().stream().map(Member::id).collect(Collectors.toSet());
  }

  @Override
  public @Nullable String waitingFor() {
    if (store.standing().removed()) {
      return ClusterJoiner.REMOVED;
    }
    RunningMembership now = membership;
    if (now != null) {
      return now.waitingFor();
    }
    ClusterFormation before = formation;
    return before == null || store.standing().cluster() != null
        ? "the log is starting"
        : before.waitingFor();
  }

  /// Returns why the cluster doesn't accept client commands yet, or null if it does.
  ///
  /// A cluster that was founded for several nodes accepts no client commands while its founder is
  /// the only voter. Otherwise, if the founder lost its disk, acknowledged writes would be lost,
  /// and no node would know that the cluster had existed.
  public @Nullable String notReadyReason() {
    int awaited = store.standing().awaited();
    return awaited > 1
        ? "the cluster was founded for %d nodes and has only one voter so far".formatted(awaited)
        : null;
  }

  @Override
  public void join(PeerLink.JoinRequest request) {
    requireSame(request);
    execute(new MembershipRequest.Add(request));
  }

  private void requireSame(PeerLink.JoinRequest request) {
    MembershipState state = store.standing();
    String id = request.peer().id();
    requireEqual(id, "CLUSTER_NAME", request.clusterName(), self.clusterName());
    requireEqual(id, "SLOT_GAP", request.slotGap(), self.slotGap());
    if (state.cluster() != null) {
      requireEqual(id, "cluster ID", request.cluster(), state.cluster());
    }
  }

  private static void requireEqual(String id, String setting, Object theirs, Object ours) {
    if (!theirs.equals(ours)) {
      throw new ProblemException(
          Kind.CONFLICT,
          "%s has %s \"%s\", but this node has \"%s\"".formatted(id, setting, theirs, ours));
    }
  }

  @Override
  public void remove(String id) {
    execute(new MembershipRequest.Remove(id));
  }

  @Override
  public void check() {
    RunningMembership now = membership;
    if (now == null) {
      throw notMember();
    }
    now.check();
  }

  @Override
  public void lead(@Nullable String id) {
    execute(new MembershipRequest.Lead(id));
  }

  private ProblemException notMember() {
    return new ProblemException(
        Kind.UNAVAILABLE, "this node is not a member of a cluster: " + waitingFor());
  }

  /// Executes a request. If the request fails as `UNAVAILABLE`, it is retried for a while. The
  /// usual cause is an election, or a leader that stepped down in order to be removed.
  private void execute(MembershipRequest request) {
    RunningMembership now = membership;
    if (now == null || store.standing().removed()) {
      throw notMember();
    }
    long deadline = System.nanoTime() + options.retry().toNanos();
    boolean isRetry = false;
    while (true) {
      try {
        now.perform(request);
        return;
      } catch (ProblemException e) {
        boolean done = isRetry && e.problem().kind() == Kind.NOT_FOUND;
        if (done && request instanceof MembershipRequest.Remove) {
          return;
        }
        if (e.problem().kind() != Kind.UNAVAILABLE || System.nanoTime() - deadline > 0) {
          throw e;
        }
      }
      isRetry = true;
      pause();
    }
  }

  /// If the platform reports that this node is being removed permanently, waits up to `timeout` for
  /// the node's removal from the cluster. Call this method at the start of a shutdown, while
  /// everything is still running. Returns true if the node was removed, in which case its data is
  /// obsolete.
  public boolean takeLeave(Duration timeout) {
    RunningMembership now = membership;
    MembershipState state = store.standing();
    if (now == null || state.cluster() == null || state.removed()) {
      return false;
    }
    try {
      boolean left =
          new GracefulLeave(
                  self.joining(state.cluster()), now::view, discovery, link, options, clock)
              .await(timeout);
      if (left) {
        store.update(MembershipState::asRemoved);
      }
      return left;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void pause() {
    LockSupport.parkNanos(this, RETRY_DELAY.toNanos());
    if (closed || Thread.currentThread().isInterrupted()) {
      throw new ProblemException(Kind.UNAVAILABLE, SHUTTING_DOWN);
    }
  }

  /// Stops the `membership` thread and rejects pending requests.
  @Override
  public void close() {
    closed = true;
    RunningMembership now = membership;
    if (now != null) {
      now.close(SHUTTING_DOWN);
    }
  }
}
