package io.scheduleddb.api.log;

/// A member's condition, as the leader determines it and reports it to the other members.
public enum MemberStatus {
  /// It responds to the leader and keeps up with the log.
  UP,
  /// It responds, but hasn't applied entries that were committed several seconds ago.
  BEHIND,
  /// It responds, but is short of disk space, so the cluster continues without it.
  LOW_DISK,
  /// It hasn't responded for several seconds to a leader that reaches a majority.
  DOWN,
  /// No leader has determined its status recently, or this node hasn't learned the result.
  UNKNOWN;

  /// Returns whether the member is known to be unable to lead, or to stand in for a failed voter.
  public boolean isImpaired() {
    return this != UP && this != UNKNOWN;
  }
}
