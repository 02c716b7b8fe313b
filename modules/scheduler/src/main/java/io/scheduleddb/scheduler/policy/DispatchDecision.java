package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.job.Outcome;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The action to take for a due entry.
public sealed interface DispatchDecision {
  /// Make the call.
  record Deliver() implements DispatchDecision {}

  /// Make the call through the catch-up queue, because it is late.
  ///
  /// @param isPaced whether the catch-up rate applies. True if the entry is late because of an
  ///   outage, a pause, a queue or a user's request; false if it is late because of a burst
  record CatchUp(boolean isPaced) implements DispatchDecision {
    /// Creates a provisional decision. [DispatchRules] sets `isPaced` before returning it.
    CatchUp() {
      this(true);
    }
  }

  /// Make the call after the previous execution has ended. The job's next execution isn't scheduled
  /// until then.
  record Wait() implements DispatchDecision {}

  /// Make no call, and let the log apply the job's pause to the execution.
  record Hold() implements DispatchDecision {}

  /// Evaluate the entry again at `at`, for example when a call of an earlier leader has timed out.
  record Later(Instant at) implements DispatchDecision {}

  /// Park the entry in the log until the earlier execution ends. If a recurring job already has a
  /// parked execution, record this one as skipped with `reason`. The job continues at `nextDue`.
  record Defer(String reason, @Nullable Instant nextDue) implements DispatchDecision {}

  /// End the earlier executions with `reason`, then make the call.
  record Replace(String reason) implements DispatchDecision {}

  /// Record `outcome` for this execution and for `others`. The job continues at `nextDue`.
  record Skip(List<Instant> others, Outcome outcome, String reason, @Nullable Instant nextDue)
      implements DispatchDecision {
    /// Returns a decision that affects only the entry's own execution.
    static Skip one(Outcome outcome, @Nullable String reason, @Nullable Instant nextDue) {
      return new Skip(List.of(), outcome, reason == null ? "" : reason, nextDue);
    }
  }
}
