package io.scheduleddb.scheduler.simulation;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.JobSimulation;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.TemporaryStores;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.config.Simulator;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;

/// Simulates each job in its own [SimulationRun].
///
/// @param store holds the calendars and queues that jobs may use
public record JobSimulator(
    SchedulerOptions options,
    TemporaryStores temporaryStores,
    JobStore.Reader store,
    InstantSource clock)
    implements Simulator {
  @Override
  public JobSimulation play(JobDraft draft, JobSimulation.Script script) {
    WorkMeter request = WorkMeter.current();
    JobDraft predecessor = SimulatedPredecessor.of(draft, store);
    return temporaryStores.withStore(temporaryStore -> {
      SimulationDeadline deadline = new SimulationDeadline(clock, request);
      try {
        return deadline.measure(() ->
            Event.withoutLogging(() ->
                new SimulationRun(
                        options.keepingAll(), temporaryStore, script, deadline::isExceeded)
                    .play(
                        draft,
                        predecessor,
                        setup ->
                            prepare(
                                draft, predecessor == null ? draft : predecessor, script, setup))));
      } catch (SimulationDeadline.ExceededException e) {
        throw new ProblemException(
            Problem.Kind.INVALID_REQUEST,
            "the job's first execution wasn't found within %d s: use fewer or simpler exclusions"
                .formatted(SimulationDeadline.LIMIT.toSeconds()));
      }
    });
  }

  /// Passes to `setup` the commands that copy the job's namespace, calendars and queue into the
  /// simulation. Calendars can be large, so only one is held in memory at a time.
  ///
  /// @param scheduled the job that has the schedule
  private void prepare(
      JobDraft draft, JobDraft scheduled, JobSimulation.Script script, Consumer<Command> setup) {
    if (!draft.namespace().isDefault()) {
      setup.accept(new NamespaceCommand.PutNamespace(draft.namespace(), Quota.NONE));
    }
    for (String name : scheduled.get(JobSchema.EXCLUDE_CALENDARS, List.of())) {
      Calendar calendar = store.calendars().calendar(name);
      if (calendar != null) {
        WorkMeter.current().charge(calendar.exclusions().length());
        setup.accept(new CalendarCommand.PutCalendar(name, calendar.exclusions(), null));
      }
    }
    String queue = draft.get(JobSchema.QUEUE);
    Queue limits =
        script.limits() != null || queue == null ? script.limits() : store.queues().queue(queue);
    if (limits != null) {
      setup.accept(new QueueCommand.PutQueue(keepingAll(limits), false));
    }
  }

  /// Removes `keep_completed`, because the result is read from the history.
  private static Queue keepingAll(Queue queue) {
    return queue.copy(it -> it.keepCompleted = null);
  }
}
