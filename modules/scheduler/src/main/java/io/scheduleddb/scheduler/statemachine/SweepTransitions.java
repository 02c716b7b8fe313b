package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepSweep;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Carries out [StepSweep]s, within the limit that [SignalTransitions] sets for a log entry.
final class SweepTransitions {
  private static final String PARENT_CANCELLED = "its parent was cancelled";
  private static final String GROUP_TIMED_OUT = "its group timed out";

  /// The records that count as one step. Each is read, and may be large.
  private static final int RECORDS_PER_STEP = 8;

  private SweepTransitions() {}

  /// Continues a sweep, and returns whether it has finished.
  static boolean advance(OutcomeSignal signal, StepSweep sweep, ApplyContext context) {
    long cursor = signal.cursor();
    while (context.events().steps > 0) {
      context.events().steps--;
      Long next =
          sweep.kind() == StepSweep.Kind.DELETE_RECORDS
              ? deleteRecords(signal, context)
              : visitChild(signal, sweep, cursor, context);
      if (next == null) {
        context.dependencies().remove(signal);
        StepRecords records = context.steps(signal.job(), signal.due());
        if (records != null) {
          Suspensions.wakeIfChildrenEnded(records, context);
        }
        return true;
      }
      cursor = next;
    }
    // With the current index, it continues after the signals of other jobs.
    context
        .dependencies()
        .put(
            new OutcomeSignal(
                signal.graph(),
                signal.due(),
                signal.job(),
                context.position().index(),
                cursor,
                signal.ending()));
    return false;
  }

  /// Returns the next cursor, or null if no obsolete record is left.
  private static @Nullable Long deleteRecords(OutcomeSignal signal, ApplyContext context) {
    StepRecords records = context.steps(signal.job(), signal.due());
    Set<String> keys =
        records == null
            ? Set.of()
            : context
                .notes()
                .range(
                    signal.job(),
                    signal.due(),
                    StepRecords.FIRST_KEY,
                    records.obsoleteBefore(),
                    RECORDS_PER_STEP)
                .keySet();
    keys.forEach(key -> context.putNote(signal.job(), signal.due(), new ExecutionNote(key), null));
    return keys.size() < RECORDS_PER_STEP ? null : signal.cursor();
  }

  /// Handles the child after `cursor`, and returns its number, or null if there is none.
  private static @Nullable Long visitChild(
      OutcomeSignal signal, StepSweep sweep, long cursor, ApplyContext context) {
    List<Long> next =
        context
            .dependencies()
            .labeled(ParentLink.LABEL, sweep.parent(), Math.max(cursor, signal.job()), 1);
    if (next.isEmpty()) {
      return null;
    }
    Job child = Objects.requireNonNull(context.writer().job(next.getFirst()));
    ParentLink link = StepRecords.parentOf(context.notes(), child);
    if (link != null && link.job() == signal.job() && sweep.covers(link)) {
      Instant due = ((Schedule.Once) child.spec().schedule()).due();
      if (sweep.kind() == StepSweep.Kind.CANCEL) {
        cancel(child, due, sweep.group() == null ? PARENT_CANCELLED : GROUP_TIMED_OUT, context);
      } else if (needsRedelivery(child, due, context)) {
        RedeliveryTransitions.redeliverChild(child, due, context);
      }
      context.events().publish(context);
    }
    return child.number();
  }

  private static void cancel(Job child, Instant due, String reason, ApplyContext context) {
    StepRecords own = context.steps(child.number(), due);
    if (!child.status().isFinal()) {
      context.putNote(child.number(), due, ExecutionNote.ABANDONED, "");
      var _ = JobTransitions.cancel(child, reason, null, List.of(), context);
    } else if (own != null && own.state().children > 0) {
      Sweeps.begin(StepSweep.Kind.CANCEL, child, own, null, context);
    }
  }

  /// A child that a user has cancelled stays cancelled.
  private static boolean needsRedelivery(Job child, Instant due, ApplyContext context) {
    Outcome outcome = context.writer().outcome(child.number(), due);
    return outcome != null
        && outcome != Outcome.COMPLETED
        && (child.status() != JobStatus.CANCELLED
            || context.notes().note(child.number(), due, ExecutionNote.ABANDONED) != null);
  }
}
