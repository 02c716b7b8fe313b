package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.QueueTickets;
import java.util.List;
import java.util.Objects;

/// What a replacement does to the open executions of `job`, which still has its old spec.
record ReplacedExecutions(Job job, JobCommand.ReplaceJob replace, ApplyContext context) {

  /// Removes the entries that aren't kept, and returns their number. Of those that are due, only
  /// the job's next one can be among them.
  long removeUnkept() {
    List<SlotEntry> unkept = kept().unkept();
    unkept.forEach(context.executions()::withdraw);
    kept()
        .affected()
        .filter(kept()::isSuperseded)
        .forEach(entry -> UncertainCalls.cancel(entry, "superseded by a new schedule", context));
    return unkept.size();
  }

  /// Records what the running attempts and the history need to know about the old spec, and
  /// notifies the dispatcher of the new one.
  ///
  /// @param hasNewTime whether the request changes the schedule, or joins a round of debouncing
  void leaveOldSpec(boolean hasNewTime) {
    JobSpec before = job.spec();
    JobSpec after = replace.job().spec();
    List<SlotEntry> active = context.open(job.number()).timedOr(LEASED).stream().toList();
    active.forEach(context::changed);
    boolean held = QueueTickets.holdsKey(before, context);
    boolean holds = QueueTickets.holdsKey(after, context);
    if ((held || holds) && !(held == holds && before.placement().equals(after.placement()))) {
      context
          .entries(job)
          .forEach(entry -> StepOperations.updateChildren(job, entry.due(), context));
    }
    if (after.target().equals(before.target())
        && after.policies().equals(before.policies())
        && !hasNewTime) {
      return;
    }
    List<SlotEntry> running =
        active.stream().filter(entry -> kept().phase(entry).mayBeRunning()).toList();
    keepSpec(
        !running.isEmpty()
            || replace.inFlight().stream().anyMatch(due -> context.entry(job, due) != null));
    KeptPayloads.keep(job, after, hasNewTime, context);
    if (hasNewTime && !Objects.equals(before.target().payload(), after.target().payload())) {
      LeaseCheckpoints.clear(job, context);
      running.forEach(entry -> LeaseCheckpoints.outdate(job, entry, context));
    }
    if (before.target().lease() != null
        && before.policies().delivery() == Guarantee.AT_MOST_ONCE
        && after.policies().delivery() != Guarantee.AT_MOST_ONCE) {
      running.forEach(entry -> context.putNote(entry, ExecutionNote.AT_MOST_ONCE, true));
    }
    if (after.target() instanceof Target.Worker && !(before.target() instanceof Target.Worker)) {
      context.entries(job).stream()
          .filter(entry -> kept().phase(entry).mayHaveCall())
          .forEach(entry -> context.putNote(entry, ExecutionNote.CALLED, true));
    }
  }

  private KeptExecutions kept() {
    return new KeptExecutions(job, replace, context);
  }

  /// Keeps the job's spec if the replacement changes its request, so that the history can still
  /// show what was sent.
  private void keepSpec(boolean inFlight) {
    JobSpec spec = replace.job().spec();
    boolean sameRequest =
        spec.target().equals(job.spec().target())
            && spec.schedule().predecessors().equals(job.spec().schedule().predecessors())
            && spec.schedule().recurring() == job.spec().schedule().recurring();
    if (context.has(LogFeature.PAST_SPECS) && !sameRequest) {
      context.writer().pastSpecs().keep(job, context.position().index(), context.now(), inFlight);
    }
  }
}
