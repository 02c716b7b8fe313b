package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Scheduled;
import java.time.Instant;

/// Applies a change of a job's jitter to its pending execution.
final class JitterTransitions {
  private JitterTransitions() {}

  /// Moves the pending execution to its new start time if the jitter offset has become shorter.
  /// Lateness is measured with the new offset, so at its old start time it could be a misfire.
  static void replaced(Job before, Job after, JobCommand.ReplaceJob replace, ApplyContext context) {
    if (!context.has(LogFeature.SHORTER_JITTER)
        || !after.spec().schedule().hasInstants()
        || after.spec().offset().compareTo(before.spec().offset()) >= 0) {
      return;
    }
    SlotEntry entry = context.entry(after, after.nextDue());
    if (entry == null
        || !entry.cause().equals(SlotEntry.Cause.SCHEDULE)
        || !(ExecutionPhase.of(after, entry, replace.inFlight(), context) instanceof Scheduled)) {
      return;
    }
    Instant planned = after.spec().startOf(entry.due());
    Instant start = planned.isAfter(context.now()) ? planned : context.now().plusMillis(1);
    // The entry may have replaced one that started a millisecond earlier. The new start must differ
    // from that one too.
    if (start.plusMillis(1).isBefore(entry.at())) {
      QueueTicket ticket = context.ticket(entry);
      if (ticket != null) {
        // The ticket orders the execution by its start time, so the new entry needs a new one.
        context.writer().queues().remove(ticket);
      }
      context.executions().move(after, entry, new Timed(start));
    }
  }
}
