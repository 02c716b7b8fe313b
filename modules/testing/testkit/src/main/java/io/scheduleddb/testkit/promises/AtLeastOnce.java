package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.testkit.model.FinalJobState;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import io.scheduleddb.testkit.simulation.Exemption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An execution goes undelivered only because of the job's policies or a user's request. An
/// execution that is recorded as completed was delivered.
final class AtLeastOnce extends Promise {

  private static final String REPLACED = "replaced by the execution scheduled at ";

  /// A retry that is due this soon may have been started by a deposed leader.
  private static final Duration DEPOSED_REACH = Duration.ofMillis(6_250);

  /// Each outcome is checked once, against the version that its job had at the time.
  private final Set<Finished> checked = new HashSet<>();

  /// The executions that completed while their job had no URL.
  private final Set<ExecutionKey> uncalled = new HashSet<>();

  private record Finished(long job, Instant due, Outcome outcome, @Nullable Instant recordedAt) {}

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.command() instanceof ExecutionCommand.SkipExecutions skip
        && skip.outcome() == Outcome.COMPLETED
        && needsNoCall(history)) {
      uncalled.add(new ExecutionKey(skip.entry().job(), skip.entry().due()));
    }
  }

  @Override
  void recorded(Job job, List<Execution> newest, JobHistory history) {
    for (Execution execution : newest) {
      if (execution.outcome() != null
          && !history.attempts().outcomes().containsKey(execution.due())
          && checked.add(
              new Finished(
                  job.number(), execution.due(), execution.outcome(), execution.recordedAt()))) {
        check(
            allowed(job, execution, history),
            "no call, policy or request explains the outcome",
            execution,
            history);
      }
    }
  }

  private boolean allowed(Job job, Execution execution, JobHistory history) {
    Instant due = execution.due();
    Policies policies = history.spec().policies();
    return switch (Objects.requireNonNull(execution.outcome())) {
      case COMPLETED ->
          history.calls().responses(due).stream().anyMatch(AtLeastOnce::isSuccess)
              || uncalled.contains(new ExecutionKey(job.number(), due));
      case FAILED -> history.calls().hasStarted(due) && !execution.attempts().isEmpty();
      case TIMEOUT -> history.calls().hasStarted(due) && !execution.attempts().isEmpty();
      case MISSED ->
          policies.misfire() != Misfire.FIRE_ALL
              || policies.misfireMaxAge() != null
              || StoredReason.of(execution.reason()) == StoredReason.DUE_DURING_PAUSE
              || StoredReason.of(execution.reason()) == StoredReason.TRIGGERED_INSTEAD;
      case SKIPPED ->
          (mayBeSkipped(history.deviations().overlap(due, policies.overlap()))
                  || wasPausedWhileWaiting(execution, history)
                  || history.mayBeExcluded(due))
              && history.calls().arrivals(due).stream().allMatch(history.calls()::isLost);
      case UNKNOWN ->
          policies.delivery() == Guarantee.AT_MOST_ONCE
              || history.exemptions().covers(due, Exemption.JOB_CANCELLED)
              || (history.mayBeExcluded(due) && isExcluded(execution));
      case CANCELLED ->
          (policies.overlap() == Overlap.REPLACE && !hadRetriesEnded(execution, history))
              || history.wasCancelled(due)
              || history.lifecycle().endedByCancellation(execution)
              || history
                  .exemptions()
                  .covers(due, Exemption.JOB_CANCELLED, Exemption.REPLACED_BY_TRIGGER)
              || wasSuperseded(execution, history)
              || (hadDefaultRetries(execution, history) && yieldedToRequest(execution, history));
    };
  }

  private static boolean isExcluded(Execution execution) {
    String reason = execution.reason();
    return reason != null && reason.startsWith(StoredReason.EXCLUDED.text());
  }

  private static boolean hadDefaultRetries(Execution execution, JobHistory history) {
    return history.spec().retry().stopsAtNextExecution() && !execution.attempts().isEmpty();
  }

  /// Returns whether a trigger, or the new time of a one-time job, has replaced an execution.
  private static boolean yieldedToRequest(Execution execution, JobHistory history) {
    Instant successor = successor(execution);
    return successor != null && (!history.recurring() || !history.isScheduled(successor));
  }

  /// Returns whether a scheduled time has replaced an execution during a backoff of the default
  /// policy, which must give `failed`.
  private static boolean hadRetriesEnded(Execution execution, JobHistory history) {
    return hadDefaultRetries(execution, history)
        && successor(execution) != null
        && !yieldedToRequest(execution, history)
        && history
            .attempts()
            .retryAt(execution.due())
            .isAfter(Objects.requireNonNull(execution.recordedAt()).plus(DEPOSED_REACH));
  }

  /// Returns the scheduled time of the execution that has replaced one, or null.
  private static @Nullable Instant successor(Execution execution) {
    String reason = execution.reason();
    return reason != null && reason.startsWith(REPLACED)
        ? Instant.parse(reason.substring(REPLACED.length()))
        : null;
  }

  private static boolean needsNoCall(JobHistory history) {
    return history.spec().target() instanceof Target.None;
  }

  private static boolean wasSuperseded(Execution execution, JobHistory history) {
    return history.exemptions().covers(execution.due(), Exemption.SCHEDULE_CHANGED)
        && "superseded by a new schedule".equals(execution.reason());
  }

  /// A pause skips the waiting executions that the schedule has moved past. Without a queue, those
  /// are a call that was given up before its request was sent, and an overdue execution of a
  /// replaced schedule.
  private static boolean wasPausedWhileWaiting(Execution execution, JobHistory history) {
    Instant due = execution.due();
    String reason = Objects.requireNonNullElse(execution.reason(), "");
    return history.exemptions().covers(due, Exemption.JOB_PAUSED)
        && (history.mayWait()
            || history.calls().hasStarted(due)
            || !due.isAfter(history.phases().getLast().from()))
        && reason.startsWith("the job was paused while it waited");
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
              || uncalled.contains(new ExecutionKey(ending.job().number(), execution.due()))
              || execution.attempts().getLast().result().errorType() == null;
      check(
          recorded, "the execution is completed, but its last attempt failed", execution, history);
    }
  }
}
