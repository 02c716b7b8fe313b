package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.log.Command;

/// A command for this node to log as the leader, on its own behalf or for another node.
///
/// @param process identifies the request, together with `number`; see `RequestOrigin`
/// @param term the only term in which the command may be logged, or [#ANY]
/// @param isDeferred whether the command may wait for another one's log entry
record Proposal(
    Command command,
    int weight,
    long process,
    long number,
    long term,
    boolean isDeferred,
    Listener listener) {
  static final long ANY = -1;

  /// Receives the outcome of a proposal. Called on any thread; must not block.
  interface Listener {
    /// Called just before the command is appended in `term`; from then on it may be in the log.
    /// Returning false withdraws the command, and no further callbacks follow.
    boolean sent(long term);

    /// Called if the command is rejected. It is definitely not in the log.
    void refused(Problem problem);

    /// Called if the command is definitely not in the log but can be retried, with this leader or
    /// another.
    void onRetryableRejection(String why);

    /// Called when the command is committed, or when its append has failed.
    default void committed() {}

    /// Called when the command is applied, or when its outcome is unknown.
    void ended();
  }
}
