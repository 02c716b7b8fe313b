package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.dependency.PredecessorResult;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;
import java.util.List;

/// Finds the finished executions of recurring dependent jobs that a predecessor can still signal.
///
/// If such an execution were purged, the signal would look like the first of its run, and start the
/// job again. A purge mark stops only the signals of redeliveries and backfills, because it also
/// covers runs that are merely late.
final class LateSignals {
  private LateSignals() {}

  /// Returns whether a predecessor was skipped. A redelivery further upstream can skip it again.
  static boolean canRepeat(Job job, Instant due, ApplyContext context) {
    return results(job, due, context).stream().anyMatch(each -> each.outcome() == Outcome.SKIPPED);
  }

  /// Returns whether a predecessor hasn't ended. A triggered execution waits for none, and is
  /// recognized by having no results.
  static boolean areExpected(Job job, Instant due, ApplyContext context) {
    List<PredecessorResult> results = results(job, due, context);
    return !results.isEmpty() && results.size() < job.spec().schedule().predecessors().size();
  }

  /// Returns none for a job that runs only once all its predecessors have completed.
  private static List<PredecessorResult> results(Job job, Instant due, ApplyContext context) {
    return job.spec().schedule() instanceof Schedule.After after
            && after.recurring()
            && after.outcome() != AfterOutcome.COMPLETED
            && context.has(LogFeature.LATE_SIGNALS)
        ? context.dependencies().results(job.number(), due)
        : List.of();
  }
}
