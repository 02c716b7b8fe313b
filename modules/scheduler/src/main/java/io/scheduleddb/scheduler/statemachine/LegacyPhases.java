package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;

/// Where the log formats before [LogFeature#EXECUTION_PHASES] deviate from the phases. Released
/// logs depend on it, so it must not change.
final class LegacyPhases {
  private LegacyPhases() {}

  /// Returns whether a cancel ignores that an entry is listed as in flight. In later formats, such
  /// an entry isn't [ExecutionPhase.Calling].
  static boolean isListedAfterItsCall(Job job, SlotEntry entry, ApplyContext context) {
    return (entry.state() == QUEUED && job.spec().target() instanceof Target.Worker)
        || (context.has(LogFeature.REOPENED_EXECUTIONS)
            && entry.state() == PARKED
            && entry.cause().origin().isRedeliveryOrBackfill());
  }
}
