package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.Schedule;
import org.jspecify.annotations.Nullable;

/// Decides from the outcomes of its predecessors whether a dependent job runs.
public final class UnblockRules {
  public enum Decision {
    RUN,
    SKIP,
    WAIT
  }

  private UnblockRules() {}

  /// Decides as soon as the remaining predecessors can't change the result.
  public static Decision decide(Schedule.After after, DependentRun.Tally tally) {
    boolean allEnded = tally.ended() >= after.predecessors().size();
    return switch (after.outcome()) {
      case COMPLETED ->
          tally.ended() > tally.completed()
              ? Decision.SKIP
              : allEnded ? Decision.RUN : Decision.WAIT;
      case FAILED, UPSTREAM_FAILED ->
          tally.failed() > 0 ? Decision.RUN : allEnded ? Decision.SKIP : Decision.WAIT;
      case ANY -> allEnded ? Decision.RUN : Decision.WAIT;
    };
  }

  /// Decides once it is known that the remaining predecessors take no part in the run.
  public static Decision decideWithoutOthers(Schedule.After after, DependentRun.Tally tally) {
    Decision decision = decide(after, tally);
    if (decision != Decision.WAIT) {
      return decision;
    }
    return after.outcome() == AfterOutcome.ANY ? Decision.RUN : Decision.SKIP;
  }

  /// Returns the reason for an execution that is skipped because of a predecessor.
  ///
  /// @param outcome null if the predecessor has no execution in the run
  public static String reason(String predecessor, @Nullable Outcome outcome, boolean deleted) {
    String what =
        switch (outcome) {
          case null -> "has no execution at this scheduled time";
          case COMPLETED -> "completed";
          case FAILED -> "failed";
          case TIMEOUT -> "timed out";
          case CANCELLED -> deleted ? "was deleted" : "was cancelled";
          case SKIPPED -> "was skipped";
          case MISSED -> "was missed";
          case UNKNOWN -> "has an unknown outcome";
        };
    return "predecessor \"" + predecessor + "\" " + what;
  }
}
