package io.scheduleddb.testkit.checker;

/// A violation of a guarantee.
///
/// @param job empty if the violation concerns no particular job
public record Violation(Kind kind, String job, String what) {

  /// The kind of violation.
  public enum Kind {
    /// An acknowledged job is missing.
    LOST,
    /// A rejected job exists or was delivered.
    GHOST,
    /// A call arrived before its due time.
    EARLY,
    /// A due execution has no outcome.
    UNSETTLED,
    /// One due time has two outcomes.
    SETTLED_TWICE,
    /// An execution exists at a time that isn't in the schedule.
    UNEXPECTED,
    /// A completed execution was never delivered.
    NEVER_DELIVERED,
    /// A call was repeated without a failure or fault that explains it.
    DOUBLED,
    /// A call arrived after a `cancelled` response.
    AFTER_CANCEL,
    /// A node made a call under a grant for a slot that another node had taken over long before.
    DEPOSED,
    /// A linearizable read didn't reflect an earlier acknowledged write, or the result of an
    /// earlier read.
    STALE_READ,
    /// Nodes that applied the same log disagree.
    UNEQUAL,
    /// Too little happened to test the guarantees.
    IDLE
  }

  @Override
  public String toString() {
    return kind + " " + job + ": " + what;
  }
}
