package io.scheduleddb.api.log;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Port for changing the cluster's membership, implemented by the replicator. Every method blocks
/// and works only on the leader. On other nodes, or while another change is in progress, a method
/// throws a `ProblemException` of kind `UNAVAILABLE`. After such a failure, use [Replicator#view]
/// to find out whether the change took effect.
public interface Membership {

  /// Adds `peer` as a voter if `votes`, and otherwise as a listener. If `instead` is set, the peer
  /// replaces that member in a single step. For an existing member, only updates the HTTP address.
  /// Returns when the peer has caught up and is participating.
  void add(Peer peer, boolean votes, @Nullable String instead, Duration timeout);

  /// Removes a member. A leader that removes itself transfers leadership first. Fails with
  /// `CONFLICT` for the last voter, and with `NOT_FOUND` for an unknown member.
  void remove(String id, Duration timeout);

  /// Promotes a listener to a voter.
  void promote(String id, Duration timeout);

  /// Demotes a voter other than the leader to a listener.
  void demote(String id, Duration timeout);

  /// Transfers leadership to the voter `id`, or to the best candidate if `id` is null. Fails with
  /// `CONFLICT`, without interrupting calls or writes, if that member can't take over. A transfer
  /// suspends writes for at most `timeout`, and never for more than a few seconds.
  void transfer(@Nullable String id, Duration timeout);
}
