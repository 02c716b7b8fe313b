package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.testkit.model.FinalJobState;
import io.scheduleddb.testkit.model.JobHistory;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/// An execution goes undelivered only because of the job's policies or a user's request. An
/// execution that is recorded as completed was delivered.
final class AtLeastOnce extends Promise {
  @Override
  void recorded(Job job, List<Execution> newest, JobHistory history) {
    for (Execution execution : newest) {
      if (execution.outcome() != null
          && !history.attempts().outcomes().containsKey(execution.due())) {
        check(
            allowed(execution, history),
            "no call, policy or request explains the outcome",
            execution,
            history);
      }
    }
  }

  private static boolean allowed(Execution execution, JobHistory history) {
    Instant due = execution.due();
    Policies policies = history.spec().policies();
    return switch (Objects.requireNonNull(execution.outcome())) {
      case COMPLETED ->
          history.calls().responses(due).stream().anyMatch(AtLeastOnce::isSuccess)
              || (history.mayBeUncalled() && execution.recordedAt() != null);
      case FAILED -> history.calls().hasStarted(due) && !execution.attempts().isEmpty();
      case TIMEOUT -> history.calls().hasStarted(due) && !execution.attempts().isEmpty();
      case MISSED ->
          policies.misfire() != Misfire.FIRE_ALL
              || policies.misfireMaxAge() != null
              || Pause.REASON.equals(execution.reason());
      case SKIPPED ->
          (mayBeSkipped(history.deviations().overlap(due, policies.overlap()))
                  || history.mayWait()
                  || wasPausedWhileWaiting(execution, history)
                  || history.mayBeExcluded(due))
              && history.calls().arrivals(due).stream().allMatch(history.calls()::isLost);
      case UNKNOWN ->
          policies.delivery() == Guarantee.AT_MOST_ONCE || history.requests().disturbed();
      case CANCELLED ->
          policies.overlap() == Overlap.REPLACE
              || history.wasCancelled(due)
              || history.requests().disturbed()
              || (history.spec().retry().isDefault() && !execution.attempts().isEmpty());
    };
  }

  /// A pause skips the waiting executions that the schedule has moved past. Without a queue, those
  /// are a call that was given up before its request was sent, and an overdue execution of a
  /// replaced schedule.
  private static boolean wasPausedWhileWaiting(Execution execution, JobHistory history) {
    Instant due = execution.due();
    return history.wasPaused()
        && (history.calls().hasStarted(due) || !due.isAfter(history.phases().getLast().from()))
        && "the job was paused while it waited".equals(execution.reason());
  }

  private static boolean mayBeSkipped(Overlap overlap) {
    return overlap == Overlap.SKIP || overlap == Overlap.QUEUE;
  }

  private static boolean isSuccess(int status) {
    return status / 100 == 2;
  }

  /// Checks that the last attempt of each completed execution succeeded.
  @Override
  void ended(FinalJobState ending, JobHistory history) {
    for (Execution execution : ending.executions()) {
      boolean recorded =
          execution.outcome() != Outcome.COMPLETED
              || history.mayBeUncalled()
              || execution.attempts().getLast().result().errorType() == null;
      check(
          recorded, "the execution is completed, but its last attempt failed", execution, history);
    }
  }
}
