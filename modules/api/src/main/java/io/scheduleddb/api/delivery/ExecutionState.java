package io.scheduleddb.api.delivery;

import io.scheduleddb.api.job.JobSpec;
import java.time.Instant;

/// The stored state of an open execution. An execution that has ended has an outcome instead.
public sealed interface ExecutionState {
  /// Returns the state's encoding in [SlotEntry#at], by which entries are stored and sorted.
  Instant encoded();

  /// The next attempt starts at this time. Starts aren't logged, so the call may be in flight.
  record Timed(Instant encoded) implements ExecutionState {}

  /// The execution waits for something other than the clock. These states are encoded as instants
  /// after [JobSpec#LAST_START], whose slots are never granted. So no leader starts such an
  /// execution, it uses no memory, and a failover can't make it uncertain.
  enum Untimed implements ExecutionState {
    /// Waiting for its queue or concurrency key; see [QueueTicket].
    QUEUED(1),
    /// Waiting for another execution of its job to end, or for the job to be resumed.
    PARKED(2),
    /// A worker or the receiver of a callback holds a lease, and hasn't reported the result yet. An
    /// execution keeps this state while it is suspended, because its attempt is still in progress.
    LEASED(3),
    /// Set aside by a pause of its job. It doesn't block an execution that is triggered meanwhile.
    /// A child that takes the outcome of its unique key's holder also has this state.
    HELD(4);

    private static final Untimed[] ALL = values();

    private final long millis;

    Untimed(int offsetMillis) {
      millis = JobSpec.LAST_START.toEpochMilli() + offsetMillis;
    }

    @Override
    public Instant encoded() {
      return Instant.ofEpochMilli(millis);
    }
  }

  /// Returns the state that is encoded as `at`.
  static ExecutionState decode(Instant at) {
    for (Untimed state : Untimed.ALL) {
      if (state.millis == at.toEpochMilli()) {
        return state;
      }
    }
    return new Timed(at);
  }

  /// Returns whether an execution may go from this state to `next`. It can end in any state.
  default boolean leadsTo(ExecutionState next) {
    return switch (this) {
      case Timed _ -> true;
      case Untimed.QUEUED -> next != Untimed.QUEUED;
      case Untimed.PARKED -> next instanceof Timed || next == Untimed.HELD;
      case Untimed.LEASED -> next instanceof Timed || next == Untimed.QUEUED;
      case Untimed.HELD -> next instanceof Timed;
    };
  }
}
