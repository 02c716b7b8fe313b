package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.scheduler.policy.Overdraft;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.LegacyWaits;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/// Begins and ends sleeps, waits for children and waits for events.
///
/// An execution can have many open waits. Each ends by itself, whether the execution is suspended,
/// leased, queued or in backoff, and gets its place in the order of finishing at that moment. A
/// transition that has ended waits finishes with [Suspensions#update] or [Suspensions#waitEnded].
final class Waits {
  /// How often the holder of a lease asks whether a child or an event has ended a wait.
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /// The same for sleeps, which end early when a test advances the clock.
  private static final Duration SLEEP_CHECK_INTERVAL = Duration.ofSeconds(10);

  private Waits() {}

  /// Returns when the holder of a lease should ask again whether a wait has ended.
  static Duration checkAfter(StoredStep wait, Instant now) {
    Duration interval =
        wait.kind() == StoredStep.Kind.SLEEP ? SLEEP_CHECK_INTERVAL : CHECK_INTERVAL;
    Duration left = Duration.between(now, Objects.requireNonNull(wait.until()));
    return left.compareTo(interval) < 0 ? left : interval;
  }

  /// Begins those of the waits that are neither open nor done: all of them, or none. The caller
  /// saves the state.
  ///
  /// @param reserved how many new waits are accepted even if there is no room for steps
  /// @return the step of each wait
  static List<StoredStep> begin(LeasedSteps steps, List<LeaseReport.Wait> waits, int reserved) {
    StepRecords records = steps.records();
    if (!waits.isEmpty()) {
      GroupTimeouts.skipPause(records, steps.context());
    }
    int before = records.state().steps;
    List<StoredStep> checked = waits.stream().map(wait -> awaited(steps, wait)).toList();
    long added = (long) records.state().steps - before;
    if (added > reserved) {
      steps.charge(added * LeasedSteps.RECORD_BYTES, Overdraft.STEPS);
    }
    for (StoredStep step : checked) {
      if (!step.isDone() && !records.isOpenWait(step)) {
        records.putStep(steps.context().notes(), step);
        steps.actedOn(step, step.number() > before);
        records.open(steps.context().notes(), step);
      } else {
        LegacyWaits.repeated(records.state(), step);
      }
      records.state().hasOnlyEvents = false;
    }
    return checked;
  }

  private static StoredStep awaited(LeasedSteps steps, LeaseReport.Wait wait) {
    StoredStep step =
        steps.step(
            wait.name(),
            switch (wait) {
              case LeaseReport.Sleep _ -> StoredStep.Kind.SLEEP;
              case LeaseReport.AwaitChildren _ -> StoredStep.Kind.CHILDREN;
              case LeaseReport.AwaitEvent _ -> StoredStep.Kind.EVENT;
            });
    if (step.isDone()) {
      return step;
    }
    if (wait instanceof LeaseReport.AwaitEvent) {
      checkRepetition(wait.name(), steps.records());
    }
    Instant until = step.until();
    if (until != null && !LegacyWaits.getsNewDefault(steps.records(), step, wait)) {
      return step.awaited(until);
    }
    StoredStep awaited =
        step.awaited(
            withinLifetime(deadline(wait, step, steps.context().now()), steps.records().state()));
    return wait instanceof LeaseReport.AwaitChildren group
        ? GroupTimeouts.begin(awaited, group.timeout() == null, steps.records(), steps.context())
        : awaited;
  }

  /// Throws unless a wait is the first for its event, or follows a timeout or an event with an ID.
  /// A sender that omits IDs can't send a second event, so a loop would silently lose all but one.
  private static void checkRepetition(String wait, StepRecords records) {
    int use = StepNames.use(wait);
    if (use == 1) {
      return;
    }
    String name = StepNames.plain(wait);
    StoredStep previous = records.step(StepNames.of(name, use - 1));
    if (previous == null || previous.kind() != StoredStep.Kind.EVENT || !previous.isDone()) {
      throw LeasedSteps.conflict(
          "the wait for the event %s can begin only after the wait for use %d has ended"
              .formatted(StepNames.quoted(wait), use - 1));
    }
    if (!previous.isExpiredEvent() && !previous.hasEventId()) {
      throw LeasedSteps.conflict(
          "the handler waits for the event \"%s\" again, but that was sent without an ID, so no other can follow; send each event with its own ID, or don't wait for this event again"
              .formatted(name));
    }
  }

  private static Instant deadline(LeaseReport.Wait wait, StoredStep step, Instant now) {
    return switch (wait) {
      case LeaseReport.Sleep sleep ->
          Objects.requireNonNullElse(sleep.until(), now.plus(sleep.delay()));
      case LeaseReport.AwaitChildren group ->
          group.timeout() != null
              ? now.plus(group.timeout())
              : step.group().allDueAt(now).plus(StepLimits.DEFAULT_GROUP_TIMEOUT);
      case LeaseReport.AwaitEvent event -> now.plus(event.timeout());
    };
  }

  /// Returns `until`, or throws if the execution can't wait that long.
  static Instant withinLifetime(Instant until, StepState state) {
    Instant latest = Objects.requireNonNull(state.startedAt).plus(StepLimits.MAX_LIFETIME);
    if (until.isAfter(latest)) {
      throw new ProblemException(
          Problem.Kind.INVALID_REQUEST,
          "the wait would end at %s, but must end by %s, %d days after the execution started"
              .formatted(until, latest, StepLimits.MAX_LIFETIME.toDays()));
    }
    return until;
  }

  /// Ends the waits whose deadlines have passed, earliest first, and the groups that have no open
  /// child. Returns whether there was any, or whether the handler must send a wait again.
  static boolean endDue(Job job, StepRecords records, ApplyContext context) {
    int open = 0;
    List<StoredStep> waits = records.openWaits();
    for (StoredStep wait : waits) {
      if (isCompleteGroup(wait, records, context)) {
        end(wait, records, context);
      } else if (Objects.requireNonNull(wait.until()).isAfter(context.now())
          || GroupTimeouts.postpone(job, records, wait, context)) {
        open++;
      } else if (!LegacyWaits.withdraw(records.state(), wait)) {
        expire(job, records, wait, context);
      }
    }
    return open < waits.size();
  }

  /// Ends a wait at its deadline.
  static void expire(Job job, StepRecords records, StoredStep wait, ApplyContext context) {
    end(wait.expired(), records, context);
    if (wait.group().current().open() > 0) {
      StepOperations.cancelChildren(job, records, wait, context);
    }
  }

  static boolean isCompleteGroup(StoredStep step, StepRecords records, ApplyContext context) {
    return step.kind() == StoredStep.Kind.CHILDREN
        && step.group().current().open() == 0
        && !StepOperations.isRedeliveringChildren(records, context);
  }

  /// Ends an open wait, which is progress.
  static void end(StoredStep wait, StepRecords records, ApplyContext context) {
    var _ = records.finish(context.notes(), wait, context.now());
    records.state().resumedAt = context.now();
    StepProgress.waitEnded(records, context);
  }
}
