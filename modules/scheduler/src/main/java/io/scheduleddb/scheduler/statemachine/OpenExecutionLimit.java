package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.policy.OverlapRules;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;

/// Applies [OverlapRules#MAX_OPEN] to the commands that open an execution outside a schedule.
final class OpenExecutionLimit {
  private OpenExecutionLimit() {}

  static boolean isReached(Job job, ReadContext context) {
    return has(OverlapRules.MAX_OPEN, job, context);
  }

  /// Returns whether a job must not get another recurring schedule. A job at the limit may, because
  /// the new schedule is limited too. But each replacement keeps the overdue executions of the old
  /// schedule, so repeated replacements need a limit of their own.
  static boolean isFarExceeded(Job job, ReadContext context) {
    return has(2 * OverlapRules.MAX_OPEN, job, context);
  }

  private static boolean has(int count, Job job, ReadContext context) {
    return context.has(LogFeature.OPEN_EXECUTION_LIMIT)
        && context.store().hasOpenExecutions(job.number(), count);
  }

  static Reply refusal(Job job) {
    return Refusals.refused(
        Problem.Code.TOO_MANY_OPEN_EXECUTIONS,
        "job \"%s\" has reached the limit of %d open executions; retry when some have ended"
            .formatted(job.id(), OverlapRules.MAX_OPEN));
  }
}
