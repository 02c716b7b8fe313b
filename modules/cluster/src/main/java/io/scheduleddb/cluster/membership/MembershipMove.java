package io.scheduleddb.cluster.membership;

/// A change that the leader makes on its own initiative.
sealed interface MembershipMove {
  /// Removes a member.
  record Remove(String id) implements MembershipMove {}

  /// Makes a listener a voter.
  record Promote(String id) implements MembershipMove {}

  /// Makes a voter a listener.
  record Demote(String id) implements MembershipMove {}

  /// Transfers the leadership to a voter, which will then remove or demote this node.
  record HandOver(String to) implements MembershipMove {}
}
