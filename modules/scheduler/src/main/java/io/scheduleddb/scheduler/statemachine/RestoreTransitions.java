package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.coordination.RecentDeliveries;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.DependentRuns;
import io.scheduleddb.scheduler.statemachine.core.ExecutionEvents;
import io.scheduleddb.scheduler.statemachine.core.ExecutionTransitions;
import io.scheduleddb.scheduler.statemachine.core.QueueCache;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Ends executions for a restore, without the usual reactions to an outcome: no notification is
/// sent, a job's health stays as it is, no parent wakes, and no dependent starts.
///
/// Dependents never receive such an outcome. All jobs downstream are skipped instead, so none waits
/// forever, and the signal of a redelivery decides them in the usual order.
///
/// A restore has no log, so no command or log format is involved. An instance lasts for one
/// transaction.
public final class RestoreTransitions {
  private final ApplyContext usual;
  private final ApplyContext quiet;

  /// @param stamp provides the log position and the time
  public RestoreTransitions(JobStore.Writer writer, Slots slots, LogEntry stamp) {
    QueueCache queues = new QueueCache(writer.queues());
    Function<ExecutionEvents, ApplyContext> context =
        events ->
            new ApplyContext(
                writer,
                slots,
                stamp,
                new ArrayList<>(),
                Telemetry.Deliveries.NONE,
                events,
                new RecentDeliveries(),
                queues);
    usual = context.apply(EventProcessing.beginEntry());
    quiet =
        context.apply(
            new ExecutionEvents(List.of(RedeliveryPacing::ended, RestoreTransitions::ended), 0));
  }

  /// Records the outcomes, and passes each dependent to `skipped` once for every run that it loses.
  public void end(Job job, ExecutionCommand.SkipExecutions skip, Consumer<JobId> skipped) {
    SlotEntry entry = skip.entry();
    if (DependentRuns.hasDependents(job, quiet) && decidesDependents(job, entry)) {
      Stream.concat(Stream.of(entry.due()), skip.others().stream())
          .forEach(due -> skipDependents(job, due, entry.cause().origin(), skipped));
    }
    var _ = ExecutionTransitions.skip(skip, quiet);
  }

  /// Passes the freed queue capacity on. Call this last.
  public void finish() {
    usual.events().removed.addAll(quiet.events().removed);
    EventProcessing.finishCommand(usual);
    EventProcessing.finishEntry(usual);
  }

  /// The dependents of a one-time job wait for its last execution.
  private boolean decidesDependents(Job job, SlotEntry entry) {
    return job.spec().schedule().recurring()
        || ((job.nextDue() == null || entry.due().equals(job.nextDue()))
            && quiet.open(job.number()).stream().allMatch(entry::equals)
            && !DependentRuns.isWaiting(job, quiet));
  }

  /// Reads all runs before it skips any, so that none counts an outcome of the restore.
  private void skipDependents(
      Job job, Instant due, SlotEntry.Origin origin, Consumer<JobId> skipped) {
    OutcomeSignal signal =
        new OutcomeSignal(
            DependentRuns.root(job, quiet), DependentRun.of(job, due), job.number(), 0, 0, null);
    Map<Long, DependentRun> runs = new LinkedHashMap<>();
    Deque<Long> unread = new ArrayDeque<>(List.of(job.number()));
    while (!unread.isEmpty()) {
      for (Dependency edge :
          quiet.dependencies().dependents(unread.remove(), 0, Integer.MAX_VALUE)) {
        DependentRun run =
            runs.containsKey(edge.job())
                ? null
                : new DependentRunTransitions(job(edge.job(), quiet), quiet)
                    .waitingRun(signal, origin);
        if (run != null) {
          runs.put(edge.job(), run);
          unread.add(edge.job());
        }
      }
    }
    for (DependentRun run : runs.values()) {
      Job dependent = job(run.job(), quiet);
      new DependentRunTransitions(dependent, quiet).skipForRestore(run);
      skipped.accept(dependent.id());
    }
    quiet.events().publish(quiet);
  }

  private static void ended(ExecutionEvents.Ended event, ApplyContext context) {
    Job job = job(event.job(), context);
    StepTransitions.endSteps(job, event.due(), event.outcome(), context);
    var _ = ChildOutcomes.changed(job, event.due(), event.outcome(), event.reason(), context);
    FollowerOutcomes.ended(event, context);
    if (job.spec().schedule().recurring() && context.dependencies().mayBeInUse()) {
      DependentRun run =
          event.concluded() ? context.dependencies().run(job.number(), event.due()) : null;
      if (run != null && run.state() != DependentRun.State.SKIPPED) {
        context.dependencies().remove(run);
        Signals.raise(run.graph(), run.due(), job.number(), null, context);
      }
      RepeatedRuns.ended(job, event.due(), event.cause(), context);
      DependencyTransitions.applied(new Reply.Changed(job), context);
    }
  }

  private static Job job(long number, ApplyContext context) {
    return Objects.requireNonNull(context.writer().job(number));
  }
}
