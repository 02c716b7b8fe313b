package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLink.JoinRequest;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.MembershipStateStore;
import io.scheduleddb.cluster.peer.ClusterSearch;
import io.scheduleddb.cluster.peer.Debouncer;
import io.scheduleddb.cluster.peer.PeerScan;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Makes this node a member of its cluster, announces the node's addresses to the leader once per
/// process start, and detects when the node has been removed.
///
/// A node counts as a member once the leader has confirmed its membership. It isn't enough for the
/// node to be listed in its own log, because an uncommitted configuration can be rolled back.
/// [#waitingFor] is thread-safe; all other methods must be called from one thread.
public final class ClusterJoiner {
  public static final String REMOVED =
      "this node was removed from the cluster and will not rejoin; to join as a new node, stop it"
          + " and move its data aside. Keep that data until this node is ready again";

  private final MembershipStateStore store;
  private final Replicator replicator;
  private final MembershipController controller;
  private final PeerLink link;
  private final ClusterSearch search;
  private final ClusterOptions options;
  private final JoinRequest request;
  private final Runnable onRemoved;
  private final Debouncer<String> excluded;
  private boolean announced;
  private boolean tokenRejected;
  private volatile @Nullable String waitingFor = "the log is starting";

  /// @param request the request that this node sends to the leader
  /// @param onRemoved called once, on the thread that calls [#step], when this node learns that it
  ///   was removed; must not block
  public ClusterJoiner(
      JoinRequest request,
      MembershipStateStore store,
      Replicator replicator,
      MembershipController controller,
      PeerLink link,
      ClusterSearch search,
      ClusterOptions options,
      Runnable onRemoved) {
    this.request = request;
    this.store = store;
    this.replicator = replicator;
    this.controller = controller;
    this.link = link;
    this.search = search;
    this.options = options;
    this.onRemoved = onRemoved;
    this.excluded = new Debouncer<>(options.steady());
  }

  /// Returns what the node is waiting for, or null if it is a member.
  @Nullable String waitingFor() {
    return waitingFor;
  }

  /// Performs any pending work. May block for the duration of a join.
  void step(Instant now) throws InterruptedException {
    MembershipState state = store.standing();
    if (state.removed()) {
      waitingFor = REMOVED;
      return;
    }
    ClusterView view = replicator.view();
    boolean takesPart = takesPart(view);
    if (takesPart && !tokenRejected) {
      waitingFor = null;
    }
    if (takesPart && followsLeader(view)) {
      excluded.clear();
      announceOnce(view, state);
    } else {
      search(view, state, now);
    }
  }

  private boolean takesPart(ClusterView view) {
    return view.role() != Role.NONE && view.member(request.peer().id()) != null;
  }

  /// A voter forgets a leader that has fallen silent, but a listener has no election timeout. It
  /// asks the leader instead, or it would never learn of a removal that it missed.
  private boolean followsLeader(ClusterView view) {
    String address = view.leaderAddress();
    if (view.role() != Role.LISTENER || address == null) {
      return view.leader() != null;
    }
    try {
      return link.self(address).members().contains(request.peer().id());
    } catch (PeerLinkException | ProblemException e) {
      return false;
    }
  }

  /// Handles the normal case, in which the leader is known. At most, this node still has to
  /// announce its addresses to the leader.
  private void announceOnce(ClusterView view, MembershipState state) {
    if (state.awaited() > 0 && view.voters() > 1) {
      store.update(MembershipState::accompanied);
    }
    if (announced) {
      return;
    }
    if (view.leads()) {
      attempt("", () -> controller.perform(new MembershipRequest.Add(request)));
      return;
    }
    String address = view.leaderAddress();
    if (address != null) {
      attempt(address, () -> link.join(address, request, options.request()));
    }
  }

  /// Asks the peers who the leader and the members are. Used when this node's log has no contact
  /// with the cluster.
  private void search(ClusterView view, MembershipState state, Instant now)
      throws InterruptedException {
    PeerScan peers = search.scan(view);
    if (state.member()) {
      detectRemoval(view, peers, now);
    } else {
      join(peers);
    }
  }

  private void join(PeerScan peers) {
    String address = peers.joinAddress();
    if (address == null) {
      waitingFor = peers.noJoinAddressReason();
      return;
    }
    waitingFor = "waiting for %s to add this node to the cluster".formatted(address);
    attempt(address, () -> link.join(address, request, options.request()));
  }

  /// Checks whether this node, a member that knows no leader, was removed or has only lost contact.
  /// The node counts as removed only if the same leader omits it from the member list for longer
  /// than a leader can stay in office without a majority. That rules out a removal that was never
  /// committed.
  private void detectRemoval(ClusterView view, PeerScan peers, Instant now) {
    if (!takesPart(view)) {
      waitingFor = "no contact with the cluster's leader yet%s".formatted(peers);
    }
    String leader = peers.leaderThatExcludes();
    if (leader == null) {
      excluded.clear();
    } else if (excluded.observe(leader, now)) {
      store.update(MembershipState::asRemoved);
      waitingFor = REMOVED;
      onRemoved.run();
    }
  }

  /// Announces this node to the leader, which is either this node or the one at `address`.
  private void attempt(String address, Runnable announcement) {
    try {
      announcement.run();
      announced = true;
      tokenRejected = false;
      if (!store.standing().member()) {
        store.update(MembershipState::asMember);
        Event.of("joined")
            .with("cluster", request.cluster().toString())
            .info("this node is a member of the cluster");
      }
    } catch (ProblemException e) {
      // Report a rejected token even if this node is already a member, because with the wrong token
      // the node can't receive the leader's requests.
      tokenRejected = e.problem().kind() == Problem.Kind.UNAUTHORIZED;
      reportFailure(address + " rejected the join request: " + e.problem().detail());
    } catch (PeerLinkException e) {
      reportFailure("the join request to " + address + " failed: " + e.getMessage());
    }
  }

  /// Reports a failure if this node is not a working member. A member retries silently.
  private void reportFailure(String message) {
    if (waitingFor != null || tokenRejected) {
      waitingFor = message;
    }
  }
}
