package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.Problem.Kind;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.api.log.Membership;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.peer.Debouncer;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Manages the members while this node is the leader. The controller executes requests one at a
/// time, assigns the votes according to [VoterRules], and removes nodes that the platform reports
/// as gone. A node is never removed merely because it is unreachable or missing from discovery.
///
/// [#submit] is thread-safe; all other methods must be called from one thread.
public final class MembershipController {
  private static final System.Logger LOG = System.getLogger("scheduled-db.cluster");

  /// The maximum number of removed peers to remember. Remembering them prevents a node from
  /// rejoining in the seconds before it learns of its removal.
  private static final int MAX_REMEMBERED = 256;

  private final Replicator replicator;
  private final Membership membership;
  private final Discovery discovery;
  private final MemberAdmission admission;
  private final ClusterOptions options;
  private final MembershipQueue requests;
  private final JoinOrder joinOrder = new JoinOrder();
  private final Map<String, Debouncer<String>> gone = new HashMap<>();
  private final LinkedHashSet<String> removed = new LinkedHashSet<>();

  public MembershipController(
      Replicator replicator,
      Membership membership,
      Discovery discovery,
      PeerLink link,
      ClusterOptions options) {
    this.replicator = replicator;
    this.membership = membership;
    this.discovery = discovery;
    this.admission = new MemberAdmission(link, options);
    this.options = options;
    this.requests = new MembershipQueue(options.maxRequests());
  }

  /// Queues a request. The future completes on the controller's thread. It fails with a
  /// [ProblemException] if the change cannot be made.
  CompletableFuture<Void> submit(MembershipRequest request) {
    return requests.add(request);
  }

  /// Rejects all queued requests.
  void refuse(String reason) {
    requests.refuse(reason);
  }

  boolean hasRequests() {
    return !requests.isEmpty();
  }

  /// Performs any pending work. Blocks while a change is in progress.
  void step(Instant now) {
    if (!replicator.view().leads()) {
      requests.refuse("this node is no longer the leader; retry the request");
      gone.clear();
      removed.clear();
      return;
    }
    for (MembershipQueue.Pending each = requests.next(); each != null; each = requests.next()) {
      run(each, now);
    }
    try {
      reconcile(replicator.view(), now);
    } catch (ProblemException e) {
      LOG.log(
          System.Logger.Level.DEBUG, "membership change failed, will retry: {0}", e.getMessage());
    }
  }

  private void run(MembershipQueue.Pending pending, Instant now) {
    try {
      if (pending.request() instanceof MembershipRequest.Add add) {
        joinOrder.requireTurn(replicator.view(), add.request().peer().node(), now);
      }
      perform(pending.request());
      pending.done().complete(null);
    } catch (RuntimeException e) {
      pending.done().completeExceptionally(e);
      if (!(e instanceof ProblemException)) {
        throw e;
      }
    }
  }

  /// Executes a request, or throws a [ProblemException].
  void perform(MembershipRequest request) {
    switch (request) {
      case MembershipRequest.Add add -> add(add.request());
      case MembershipRequest.Remove remove -> remove(remove.id());
      case MembershipRequest.Lead lead -> lead(lead.id());
    }
  }

  private void add(PeerLink.JoinRequest request) {
    String id = request.peer().id();
    ClusterView view = replicator.view();
    boolean known = view.member(id) != null;
    if (!known && removed.contains(id)) {
      throw new ProblemException(
          Kind.CONFLICT,
          "%s was removed; to join as a new node, stop it and move its data aside".formatted(id));
    }
    String old = admission.replacedMember(view, request.peer());
    boolean votes = !known && voterRules(view, gone.keySet()).joinsAsVoter(old);
    membership.add(request.peer(), votes, old, options.change());
    if (!known) {
      Event.of("member-added")
          .with("member", id)
          .with("instead", old)
          .info("a node became a member");
    }
    // Don't remain at four voters while further nodes in the queue catch up.
    if (votes
        && voterRules(replicator.view(), gone.keySet()).next()
            instanceof MembershipMove.Promote promotion) {
      promote(promotion.id());
    }
  }

  private void remove(String idOrNode) {
    ClusterView view = replicator.view();
    Member member = MemberLookup.find(view, idOrNode);
    String substitute = voterRules(view, gone.keySet()).substituteFor(member);
    if (substitute != null) {
      promote(substitute);
      view = replicator.view();
    }
    boolean last = view.voters() == 1;
    if (!last && member.votes() && !quorum(view).hasMajorityWithout(member.id())) {
      throw new ProblemException(
          Kind.CONFLICT,
          "removing %s would leave too few reachable voters for a majority".formatted(member.id()));
    }
    removeMember(member.id());
  }

  private void removeMember(String id) {
    membership.remove(id, options.change());
    removed.add(id);
    if (removed.size() > MAX_REMEMBERED) {
      removed.removeFirst();
    }
    Event.of("member-removed").with("member", id).info("a member was removed");
  }

  private void lead(@Nullable String idOrNode) {
    String id = idOrNode == null ? null : MemberLookup.find(replicator.view(), idOrNode).id();
    membership.transfer(id, options.change());
  }

  /// Makes one automatic change, if one is due.
  private void reconcile(ClusterView view, Instant now) {
    Set<String> names = view.members().stream().map(Member::node).collect(Collectors.toSet());
    Set<String> nowGone = names.size() < 2 ? Set.of() : discovery.gone(names);
    MembershipMove scaleDown =
        areSteady(nowGone, now) ? new ScaleDownRules(view, nowGone, quorum(view)).next() : null;
    switch (scaleDown != null ? scaleDown : voterRules(view, nowGone).next()) {
      case MembershipMove.Remove remove -> removeMember(remove.id());
      case MembershipMove.Promote promote -> promote(promote.id());
      case MembershipMove.Demote demote -> demote(demote.id());
      case MembershipMove.HandOver handOver -> membership.transfer(handOver.to(), options.change());
      case null -> {}
    }
  }

  /// Returns whether every node in `nowGone` has been reported as gone for the whole debounce
  /// period. Removing one node doesn't restart the period for the others.
  private boolean areSteady(Set<String> nowGone, Instant now) {
    gone.keySet().retainAll(nowGone);
    boolean all = true;
    for (String each : nowGone) {
      all &=
          gone.computeIfAbsent(each, any -> new Debouncer<>(options.steady())).observe(each, now);
    }
    return all;
  }

  private void promote(String id) {
    membership.promote(id, options.change());
    Event.of("member-promoted").with("member", id).info("a listener was promoted to voter");
  }

  private void demote(String id) {
    membership.demote(id, options.change());
    Event.of("member-demoted").with("member", id).info("a voter was demoted to listener");
  }

  private VoterRules voterRules(ClusterView view, Set<String> nowGone) {
    return new VoterRules(view, nowGone, quorum(view));
  }

  private QuorumView quorum(ClusterView view) {
    return new QuorumView(view, options.contact());
  }
}
