package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.NaiveCalendars;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.util.List;

/// No call starts for a due time that is excluded by a calendar, as stored on the calling node. The
/// exceptions are calls that a user requested, and calls that an earlier leader may already have
/// made before the job's calendars last changed.
final class NothingExcludedStarts extends Promise {
  @Override
  void startedOn(SimulatedNode node, SeenCall call, JobHistory history) {
    JobStore.Reader reader = node.reader();
    Job job = reader.job(history.id());
    boolean tried = call.attempt() > 1 || history.calls().hasStarted(call.due());
    if (job == null || tried || isTried(reader, job, call)) {
      return;
    }
    if (mayHaveStarted(reader, job, call) && hasCalendarChangedSince(reader, job, call)) {
      return;
    }
    boolean planned =
        reader.entries(job.number()).stream()
            .filter(entry -> entry.due().equals(call.due()))
            .anyMatch(entry -> entry.cause().origin() == SlotEntry.Origin.SCHEDULED);
    for (String name : planned ? job.spec().exclude().calendars() : List.<String>of()) {
      Calendar calendar = reader.calendars().calendar(name);
      boolean excluded =
          calendar != null && NaiveCalendars.excludes(calendar.exclusions(), call.due());
      check(!excluded, "a call started for an excluded due time", call, calendar);
    }
  }

  /// Returns whether the execution was requeued or held after an earlier leader may have called it.
  private static boolean isTried(JobStore.Reader reader, Job job, SeenCall call) {
    QueueTicket ticket =
        reader.queues().standing(job.spec().placement(), job.number(), call.due()).ticket();
    return (ticket != null && ticket.tried())
        || reader.notes().note(job.number(), call.due(), ExecutionNote.TRIED) != null;
  }

  private static boolean hasCalendarChangedSince(JobStore.Reader reader, Job job, SeenCall call) {
    return job.spec().exclude().calendars().stream()
        .map(reader.calendars()::calendar)
        .anyMatch(calendar -> calendar != null && !calendar.updatedAt().isBefore(call.due()));
  }

  private static boolean mayHaveStarted(JobStore.Reader reader, Job job, SeenCall call) {
    return reader.entries(job.number()).stream()
        .filter(entry -> entry.due().equals(call.due()))
        .anyMatch(entry ->
            reader.grants().stream()
                .anyMatch(grant -> grant.slot() == entry.slot() && grant.leavesUncertain(entry)));
  }
}
