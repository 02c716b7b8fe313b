package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.Problem.Reason;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.log.ManualRunCommand.SendEvent;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.scheduler.policy.Overdraft;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.DependentRuns;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import io.scheduleddb.scheduler.step.EventList;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/// Stores events. An event is a step whose value comes from another caller, so one that precedes
/// its wait is simply done when the handler gets there. Events with IDs take consecutive uses of
/// their name.
final class EventTransitions {
  /// An execution that is due this soon counts as due, because the node that created it may have a
  /// clock that is ahead of the log.
  private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(1);

  private EventTransitions() {}

  static Reply send(SendEvent event, ApplyContext context) {
    Job job = context.writer().job(event.id());
    if (job == null) {
      return Refusals.notFound(event.id());
    }
    try {
      return new Reply.EventSent(job.number(), store(job, event, context));
    } catch (ProblemException refusal) {
      return new Reply.Refused(refusal.problem());
    }
  }

  /// Returns false if the event repeats one that is stored.
  private static boolean store(Job job, SendEvent event, ApplyContext context) {
    StepRecords records = context.stepsOrEmpty(job.number(), event.due());
    EventList events = records.events(event.name());
    String id = event.eventId();
    if (events.has(id)) {
      return false;
    }
    String name = event.name();
    StoredStep step = events.last();
    if (id != null && step != null && step.kind() == StoredStep.Kind.EVENT && step.isDone()) {
      name = StepNames.of(name, StepNames.use(step.name()) + 1);
      step = records.step(name);
    }
    if (step != null && step.kind() != StoredStep.Kind.EVENT) {
      throw new ProblemException(
          Reason.CANNOT_WAIT, LeasedSteps.otherKind(step, StoredStep.Kind.EVENT));
    }
    if (step != null && step.isExpiredEvent()) {
      boolean isOpen = context.entry(job, event.due()) != null;
      throw new ProblemException(
          isOpen ? Reason.NOT_YET : Reason.TOO_LATE,
          "the wait for the event \"%s\" timed out at %s%s"
              .formatted(
                  event.name(),
                  step.until(),
                  isOpen ? "; the event can be sent again if the handler repeats the wait" : ""));
    }
    int attempt = recipientAttempt(job, event, context);
    StepState state = records.state();
    if (step == null) {
      state.hasOnlyEvents = !state.hasSteps();
      step =
          StoredStep.of(
              name, StoredStep.Kind.EVENT, LeasedSteps.countStep(state), attempt, context.now());
    }
    int bytes = Utf8Text.size(event.value());
    LeasedSteps.countValue(state, bytes);
    charge(job, (id == null ? 1L : 2L) * LeasedSteps.RECORD_BYTES + bytes, context);
    if (id != null) {
      events.putId(context.notes(), id, step);
      step = step.withEventId();
    }
    records.putValue(context.notes(), step.name(), event.value());
    if (records.isOpenWait(step)) {
      Waits.end(step, records, context);
      Suspensions.waitEnded(records, context);
    } else {
      var _ = records.finish(context.notes(), step, context.now());
      if (state.handler.isEmpty()) {
        state.handler = Objects.requireNonNull(JobSchema.HANDLER.of(job.spec()));
      }
      records.save(context.notes());
    }
    return true;
  }

  private static void charge(Job job, long bytes, ApplyContext context) {
    if (!context.hasRoom(job.id().namespace(), bytes, Overdraft.STEPS)) {
      LeasedSteps.check(StorageQuotas.moreBytes(job.id().namespace(), bytes, context));
    }
    WriteBudgetTransitions.chargeSteps(bytes, 0, context);
  }

  /// Returns the attempt of the execution, or throws if that can't receive an event.
  private static int recipientAttempt(Job job, SendEvent event, ApplyContext context) {
    if (JobSchema.HANDLER.of(job.spec()) == null) {
      throw new ProblemException(
          Reason.CANNOT_WAIT,
          "job \"%s\" has no handler, and only a handler can wait for an event"
              .formatted(job.id()));
    }
    if (job.spec().policies().delivery() == Guarantee.AT_MOST_ONCE) {
      throw new ProblemException(
          Reason.CANNOT_WAIT,
          "job \"%s\" has delivery at_most_once, so it can't wait for an event"
              .formatted(job.id()));
    }
    SlotEntry entry = context.entry(job, event.due());
    Outcome outcome = entry == null ? context.writer().outcome(job.number(), event.due()) : null;
    if (outcome != null) {
      throw new ProblemException(
          Reason.TOO_LATE,
          "the execution has ended with the outcome %s, so it can't receive the event \"%s\""
              .formatted(outcome.text(), event.name()));
    }
    boolean exists = entry != null || isUpcoming(job, event.due(), context);
    if (event.due().isAfter(context.now().plus(CLOCK_TOLERANCE))) {
      checkEarly(job, event.due(), exists, context);
    }
    if (!exists) {
      throw new ProblemException(
          Problem.Kind.NOT_FOUND,
          "job \"%s\" has no execution scheduled at %s".formatted(job.id(), event.due()));
    }
    return entry == null ? 1 : entry.attempt();
  }

  /// Returns whether an execution gets its entry when its job is resumed or unblocked.
  private static boolean isUpcoming(Job job, Instant due, ApplyContext context) {
    return (job.status() == JobStatus.PAUSED && due.equals(job.nextDue()))
        || (due.equals(DependentRun.ONCE)
            && DependentRuns.isWaiting(job, context)
            && context.keepsEarlyEvents());
  }

  /// Throws unless an execution can receive events before it is due.
  private static void checkEarly(Job job, Instant due, boolean exists, ApplyContext context) {
    if (job.spec().schedule().recurring() || !context.keepsEarlyEvents()) {
      throw new ProblemException(
          Reason.NOT_YET,
          "the execution isn't due until %s, and can receive events only from then on"
              .formatted(due));
    }
    if (!exists) {
      throw new ProblemException(
          Reason.WRONG_RECIPIENT,
          "job \"%s\" has no execution scheduled at %s; send the event to the job instead"
              .formatted(job.id(), due));
    }
  }
}
