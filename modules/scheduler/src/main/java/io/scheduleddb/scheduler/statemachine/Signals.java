package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.DependentRuns;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Raises [OutcomeSignal]s, which [SignalTransitions] passes on.
final class Signals {
  private Signals() {}

  /// Stores a signal.
  ///
  /// @param ending null to make the dependents check only the job's status and the run's progress
  static void raise(
      long graph,
      Instant due,
      long job,
      OutcomeSignal.@Nullable Ending ending,
      ApplyContext context) {
    OutcomeSignal signal =
        new OutcomeSignal(graph, due, job, context.position().index(), 0, ending);
    OutcomeSignal stored = ending == null ? context.dependencies().current(signal) : null;
    if (stored == null || stored.ending() == null) {
      context.dependencies().put(signal);
      context.events().signals.add(signal);
    }
  }

  /// @param run the job's open run that has ended, if it had one
  static void raise(
      Job job,
      Instant due,
      @Nullable DependentRun run,
      OutcomeSignal.Ending ending,
      ApplyContext context) {
    raise(
        run != null ? run.graph() : DependentRuns.root(job, context),
        due,
        job.number(),
        ending,
        context);
  }
}
