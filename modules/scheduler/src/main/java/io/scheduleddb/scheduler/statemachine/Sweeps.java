package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.scheduler.coordination.WebhookIds;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepSweep;
import org.jspecify.annotations.Nullable;

/// Begins [StepSweep]s, which [SweepTransitions] carries out.
final class Sweeps {
  private Sweeps() {}

  /// @param group null for the whole execution
  static void begin(
      StepSweep.Kind kind,
      Job job,
      StepRecords records,
      @Nullable StoredStep group,
      ApplyContext context) {
    if (kind == StepSweep.Kind.CANCEL) {
      stopRedelivering(records, context);
    }
    StepSweep sweep =
        new StepSweep(
            kind,
            WebhookIds.of(job.id(), records.due()),
            records.state().generation,
            group == null ? null : group.name(),
            context.position().index());
    Signals.raise(
        kind.of(records.job(), records.due(), group).graph(),
        records.due(),
        records.job(),
        sweep.encoded(),
        context);
  }

  static void stopRedelivering(StepRecords records, ApplyContext context) {
    context.dependencies().remove(StepSweep.Kind.REDELIVER.of(records.job(), records.due(), null));
  }

  static boolean isPending(
      StepSweep.Kind kind, StepRecords records, @Nullable StoredStep group, ApplyContext context) {
    return context.dependencies().current(kind.of(records.job(), records.due(), group)) != null;
  }
}
