package io.scheduleddb.consensus.ratis;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Membership;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.consensus.leadership.LeadershipTransfer;
import io.scheduleddb.consensus.logfile.SingleVoterConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SetConfigurationRequest.Arguments;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// Changes the cluster's members through Ratis configuration changes. Each change is a
/// compare-and-set on the configuration that it was derived from, so concurrent changes never undo
/// each other. Every change also updates this node's own addresses.
///
/// Ratis ignores a change that affects only addresses. To make Ratis accept such a change, this
/// class also toggles the members' priorities. All members have the same priority, and it serves no
/// other purpose here.
public final class RatisMembership implements Membership {
  /// Writes and calls wait during a transfer. A successor that has just acknowledged an entry needs
  /// only milliseconds, so a transfer that takes this long has failed.
  private static final Duration MAX_TRANSFER_TIME = Duration.ofSeconds(3);

  private final ClientId client = ClientId.randomId();
  private final Peer self;
  private final RaftServer.Division division;
  private final TransferGate transferGate;
  private final LeadershipTransfer handover;
  private final SuccessorSelector selector;
  private final SuccessorCheck check;
  private final Admission admission;

  /// Admits only nodes that can read the log.
  @FunctionalInterface
  public interface Admission {
    /// Runs `change`, which makes `peer` a member, or throws a [ProblemException].
    void admit(Peer peer, Runnable change);
  }

  public RatisMembership(
      Peer self,
      RaftNode raft,
      LeadershipTransfer handover,
      SuccessorSelector selector,
      SuccessorCheck check,
      Admission admission) {
    this.self = self;
    this.division = raft.division();
    this.transferGate = raft.transferGate();
    this.handover = handover;
    this.selector = selector;
    this.check = check;
    this.admission = admission;
  }

  /// A mutable copy of the configuration.
  private final class Draft {
    private final List<RaftPeer> oldVoters;
    private final List<RaftPeer> oldListeners;
    private final List<RaftPeer> voters;
    private final List<RaftPeer> listeners;

    Draft() {
      RaftConfiguration now = division.getRaftConf();
      oldVoters = List.copyOf(now.getCurrentPeers(RaftPeerRole.FOLLOWER));
      oldListeners = List.copyOf(now.getCurrentPeers(RaftPeerRole.LISTENER));
      voters = new ArrayList<>(oldVoters);
      listeners = new ArrayList<>(oldListeners);
      renew(self);
    }

    private int priority() {
      return oldVoters.isEmpty() ? 0 : oldVoters.getFirst().getPriority();
    }

    boolean without(String id) {
      boolean voted = voters.removeIf(each -> isNamed(each, id));
      return listeners.removeIf(each -> isNamed(each, id)) || voted;
    }

    void with(Peer peer, boolean votes) {
      RaftPeer added = SingleVoterConfiguration.peer(peer, priority());
      if (votes) {
        voters.add(added);
      } else {
        listeners.add(listening(added));
      }
    }

    /// Updates a member's addresses to those of `peer`.
    final void renew(Peer peer) {
      voters.replaceAll(each ->
          isNamed(each, peer.id()) ? SingleVoterConfiguration.peer(peer, priority()) : each);
      listeners.replaceAll(each ->
          isNamed(each, peer.id())
              ? listening(SingleVoterConfiguration.peer(peer, priority()))
              : each);
    }

    /// Changes the priority of all members, which makes Ratis accept new addresses.
    void togglePriorities() {
      int priority = priority() == 0 ? 1 : 0;
      voters.replaceAll(each -> RaftPeer.newBuilder(each).setPriority(priority).build());
      listeners.replaceAll(each -> RaftPeer.newBuilder(each).setPriority(priority).build());
    }

    /// Makes a listener a voter. Returns false if `id` isn't a listener.
    boolean promote(String id) {
      RaftPeer listener =
          listeners.stream().filter(each -> isNamed(each, id)).findFirst().orElse(null);
      return listener != null && listeners.remove(listener) && voters.add(voting(listener));
    }

    /// Makes a voter a listener. Returns false if `id` isn't a voter.
    boolean demote(String id) {
      RaftPeer voter = voters.stream().filter(each -> isNamed(each, id)).findFirst().orElse(null);
      return voter != null && voters.remove(voter) && listeners.add(listening(voter));
    }

    Arguments arguments() {
      return Arguments.newBuilder()
          .setServersInNewConf(voters)
          .setListenersInNewConf(listeners)
          .setServersInCurrentConf(oldVoters)
          .setListenersInCurrentConf(oldListeners)
          .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
          .build();
    }
  }

  /// Returns a copy of `peer` with the listener role.
  private static RaftPeer listening(RaftPeer peer) {
    return RaftPeer.newBuilder(peer).setStartupRole(RaftPeerRole.LISTENER).build();
  }

  private static RaftPeer voting(RaftPeer peer) {
    return RaftPeer.newBuilder(peer).setStartupRole(RaftPeerRole.FOLLOWER).build();
  }

  private static boolean isNamed(RaftPeer peer, String id) {
    return peer.getId().toString().equals(id);
  }

  @Override
  public void add(Peer peer, boolean votes, @Nullable String replaced, Duration timeout) {
    Draft draft = new Draft();
    RaftPeer known = find(peer.id());
    if (known != null) {
      renew(draft, known, peer, timeout);
      return;
    }
    if (replaced != null) {
      draft.without(replaced);
    }
    draft.with(peer, votes);
    admission.admit(peer, () -> change(draft, timeout));
  }

  private void renew(Draft draft, RaftPeer known, Peer peer, Duration timeout) {
    if (!peer.id().equals(self.id()) && !known.getAddress().equals(peer.raftAddress())) {
      throw new ProblemException(
          Problem.Kind.CONFLICT,
          "%s has the Raft address %s, which cannot be changed to %s; restore the address, or remove that member and, once the removal has succeeded, restart it with its data moved aside"
              .formatted(peer.id(), known.getAddress(), peer.raftAddress()));
    }
    if (!peer.httpAddress().equals(known.getClientAddress())) {
      draft.renew(peer);
      draft.togglePriorities();
      change(draft, timeout);
    }
  }

  private @Nullable RaftPeer find(String id) {
    return division
        .getRaftConf()
        .getPeer(RaftPeerId.valueOf(id), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER);
  }

  @Override
  public void remove(String id, Duration timeout) {
    Draft draft = new Draft();
    if (!draft.without(id)) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, "there is no member " + id);
    }
    if (draft.voters.isEmpty()) {
      throw new ProblemException(Problem.Kind.CONFLICT, id + " is the last voter");
    }
    if (id.equals(division.getId().toString())) {
      transfer(null, timeout);
      throw new ProblemException(
          Problem.Kind.UNAVAILABLE,
          "the node was the leader and has transferred leadership; retry the removal");
    }
    change(draft, timeout);
  }

  @Override
  public void promote(String id, Duration timeout) {
    Draft draft = new Draft();
    if (!draft.promote(id)) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, "there is no listener " + id);
    }
    change(draft, timeout);
  }

  @Override
  public void demote(String id, Duration timeout) {
    Draft draft = new Draft();
    if (id.equals(self.id()) || !draft.demote(id)) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, "there is no follower " + id);
    }
    change(draft, timeout);
  }

  private void change(Draft draft, Duration timeout) {
    var request =
        new SetConfigurationRequest(
            client,
            division.getId(),
            division.getGroup().getGroupId(),
            CallId.getAndIncrement(),
            draft.arguments());
    long term = division.getInfo().getCurrentTerm();
    transferGate.beginMembershipChange(term);
    // Ratis continues the change after the timeout, so only its reply ends the change.
    await(submit(request).whenComplete((_, _) -> transferGate.endMembershipChange(term)), timeout);
  }

  private CompletableFuture<RaftClientReply> submit(SetConfigurationRequest request) {
    try {
      return division.getRaftServer().setConfigurationAsync(request);
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public void transfer(@Nullable String id, Duration timeout) {
    check.requireLeadership();
    if (self.id().equals(id)) {
      return;
    }
    transferGate.requireNoMembershipChange(division.getInfo().getCurrentTerm());
    RaftPeerId to =
        check.firstFit(id == null ? selector.ranked() : List.of(RaftPeerId.valueOf(id)));
    handover.run(() -> handOver(to, Collections.min(List.of(timeout, MAX_TRANSFER_TIME))));
  }

  private void handOver(RaftPeerId to, Duration timeout) {
    long term = division.getInfo().getCurrentTerm();
    new SuccessorElection(division, transferGate, to, term).run(timeout);
    Event.of("leadership-handed-over")
        .with("term", term)
        .with("to", Peer.nodeOf(to.toString()))
        .info("this node transferred leadership");
  }

  private static void await(CompletableFuture<RaftClientReply> change, Duration timeout) {
    try {
      RaftClientReply reply = change.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      if (!reply.isSuccess()) {
        throw unavailable(reply.getException());
      }
    } catch (ExecutionException | TimeoutException e) {
      throw unavailable(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unavailable(e);
    }
  }

  private static ProblemException unavailable(Throwable e) {
    return new ProblemException(
        Problem.Kind.UNAVAILABLE,
        "the membership change failed: " + e.getClass().getSimpleName() + ": " + e.getMessage());
  }
}
