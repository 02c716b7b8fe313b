package io.scheduleddb.testkit.checker;

import io.scheduleddb.testkit.receiver.Received;
import java.time.Duration;
import java.time.Instant;

/// A fault that was injected into a node.
///
/// @param asked when the injection began
/// @param ended when the injection had taken effect
/// @param leader whether the node was the leader
/// @param index the leader's commit index, which is an upper bound on the fence of any call that
///   the node had started
public record Fault(
    Kind kind, String node, Instant asked, Instant ended, boolean leader, long index) {

  /// The kind of fault.
  public enum Kind {
    /// `kill -9`.
    KILL,
    /// SIGSTOP.
    PAUSE,
    /// A network partition from its peers, in one or both directions.
    CUT,
    /// SIGTERM.
    STOP,
    /// Not an injected fault: the cluster elected another leader on its own.
    ELECTION
  }

  /// Returns whether the node can keep running without knowing that it was deposed.
  boolean mayLinger() {
    return kind == Kind.PAUSE || kind == Kind.CUT;
  }

  /// Returns whether a call may have been in flight during this fault, so that its outcome was
  /// never recorded.
  ///
  /// @param unrecorded how long before the fault a call can end without its result being recorded
  /// @param fenceWindow how long a deposed leader can continue to start calls
  boolean mayHaveLost(Received delivery, Duration unrecorded, Duration fenceWindow) {
    if (!leader) {
      return false;
    }
    Instant from = asked.minus(unrecorded);
    Instant until = kind == Kind.KILL ? ended : ended.plus(fenceWindow);
    boolean arrived = delivery.at().isAfter(from) && !delivery.at().isAfter(until);
    return arrived || wasBeingSent(delivery);
  }

  /// Returns whether a call was sent within about a second before a suspension. Such a call can
  /// arrive arbitrarily late, because the process finishes sending it when it resumes.
  boolean wasBeingSent(Received delivery) {
    return kind == Kind.PAUSE
        && delivery.sentSecond() <= asked.getEpochSecond()
        && delivery.sentSecond() >= asked.getEpochSecond() - 1;
  }
}
