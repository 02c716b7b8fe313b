package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.job.HealthRecord;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.policy.UnknownZones;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.CalendarTransitions;
import io.scheduleddb.scheduler.statemachine.core.ExecutionTransitions;
import io.scheduleddb.scheduler.statemachine.core.FixedDelayTransitions;
import io.scheduleddb.scheduler.statemachine.core.OneTimeOverlapTransitions;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Pauses and resumes jobs.
///
/// A paused job keeps its next due time, but that execution has no entry. Resuming the job stores
/// the entry again. The dispatcher then applies `MisfireRules` to that execution and to all that
/// became due during the pause, as it does after an outage, unless the user has chosen another
/// policy for the pause. Every execution thus gets an outcome, up to 1,000 per log entry, and the
/// resume command doesn't have to list them.
final class PauseTransitions {
  private PauseTransitions() {}

  static Reply pause(PauseCommand.PauseJob pause, ApplyContext context) {
    Job job = context.writer().job(pause.id());
    if (job == null) {
      return Refusals.notFound(pause.id());
    }
    Reply refusal = pauseRefusal(job, context);
    if (refusal != null) {
      return refusal;
    }
    boolean wasRunning = job.status() != JobStatus.PAUSED;

    boolean isLegacy = !context.has(LogFeature.EXECUTION_PHASES);
    Pause next = HeldTimes.pause(job, pause.pause(), context);
    if (wasRunning && isLegacy) {
      LegacyPauses.suspend(job, pause.inFlight(), context);
    } else if (!isLegacy) {
      PausedExecutions.suspend(job.with(next), pause.inFlight(), null, context);
      if (!UnknownZones.isAutomatic(pause)) {
        PausedWaits.hold(job, context);
      }
      if (pause.holdsRetries()) {
        HeldRetries.begin(job, pause.inFlight(), context);
      }
    }
    HealthRecord health = job.healthRecord().restarted();
    // A request that only inherits another's policy still gives the pause its own reason.
    if (!wasRunning
        && Objects.equals(job.pause(), next)
        && (Objects.equals(next, pause.pause()) || (next != null && next.followsJob()))) {
      // A job that the server has paused counts as stalled. A user's pause shows that the stop is
      // intended, so it clears the stall.
      boolean isAcknowledged =
          job.healthRecord().stall() != null && !UnknownZones.isAutomatic(pause);
      if (isAcknowledged) {
        context.writer().update(job, job.withHealth(health));
      }
      return new Reply.Changed(isAcknowledged ? job.withHealth(health) : job);
    }
    Job after =
        job.moved(JobStatus.PAUSED, job.nextDue(), context.now())
            .because(pause.reason())
            .with(next)
            .withHealth(health);
    context.writer().update(job, after);
    if (UnknownZones.isAutomatic(pause)
        && job.spec().schedule().recurring()
        && context.tracksHealth()) {
      HealthTransitions.pausedByServer(
          after, Objects.requireNonNullElse(job.nextDue(), context.now()), null, context);
    }
    if (isLegacy) {
      LegacyPauses.paused(after, context);
    }
    if (pause.pause() != null && pause.pause().ends()) {
      context.effects().add(new Inbox.Message.Paused(pause.pause().until()));
    }
    return new Reply.Changed(after);
  }

  /// Returns why a job can't be paused, or null if it can.
  static @Nullable Reply pauseRefusal(Job job, ReadContext context) {
    return job.status() == JobStatus.CANCELLED || CancellationTransitions.isOver(job, context)
        ? Refusals.refused(
            Problem.Code.JOB_FINISHED, "job \"" + job.id() + "\" has already finished")
        : null;
  }

  static Reply end(PauseCommand.EndPause end, ApplyContext context) {
    Job job = context.writer().job(end.id());
    if (job == null) {
      return Refusals.notFound(end.id());
    }
    Pause pause = job.pause();
    boolean other = end.until() != null && (pause == null || !end.until().equals(pause.until()));
    if (job.status() != JobStatus.PAUSED || other) {
      return new Reply.Changed(job);
    }
    // Subtract the job's jitter offset, so that an execution whose delayed start is still in the
    // future doesn't count as missed.
    Instant until = coveredUntil(job, context).minus(job.spec().offset());
    Pause ended = job.endedPause(until, end.misfire());
    boolean keepsHeld = HeldTimes.applyPolicy(job, ended, context);
    // The pause may have skipped the execution whose end would have scheduled the next one.
    job =
        FixedDelayTransitions.scheduleNext(
            Objects.requireNonNull(context.writer().job(job.number())), context);
    Instant next = job.nextDue();
    boolean open = context.entry(job, next) != null;
    boolean missed = next != null && !open && !next.isAfter(until);
    Job after =
        HealthTransitions.resumed(job, context)
            .moved(resumedStatus(job, context), next, context.now())
            .because(end.reason())
            .with(missed || keepsHeld ? ended : null);
    context.writer().update(job, after);
    if (next != null && !open) {
      context.executions().resume(after, next);
    }
    PausedExecutions.resume(after, context);
    PausedWaits.release(after, context);
    HeldRetries.end(after, context);
    OneTimeOverlapTransitions.startNext(after, context);
    RedeliveryPacing.fill(after, context);
    // The job's calendars may have changed during the pause, which can move or remove its next
    // execution.
    CalendarTransitions.markIfUsesCalendars(after, context);
    return new Reply.Changed(after);
  }

  /// Returns whether the end time of a paused job's pause has passed. The job stays paused until a
  /// leader resumes it, which after an outage can be much later.
  static boolean hasExpired(Job job, ApplyContext context) {
    return coveredUntil(job, context).isBefore(context.now());
  }

  /// Returns the latest time that a paused job's pause covers so far.
  private static Instant coveredUntil(Job job, ApplyContext context) {
    Pause pause = job.pause();
    return pause != null
            && pause.until().isBefore(context.now())
            && context.has(LogFeature.EXACT_PAUSE_END)
        ? pause.until()
        : context.now();
  }

  private static JobStatus resumedStatus(Job job, ApplyContext context) {
    OpenExecutions open = context.open(job.number());
    Schedule schedule = job.spec().schedule();
    // The pause may have skipped the job's last execution.
    boolean scheduleEnded = job.nextDue() == null && schedule.hasInstants();
    if (!context.has(LogFeature.EXECUTION_PHASES) || open.isEmpty()) {
      return scheduleEnded && open.isEmpty() ? JobStatus.COMPLETED : JobStatus.PENDING;
    }
    if (schedule.recurring()) {
      return scheduleEnded && open.regular().timedOr(Untimed.values()).isEmpty()
          ? JobStatus.COMPLETED
          : JobStatus.PENDING;
    }
    return ExecutionTransitions.isInProgress(job, context)
        ? JobStatus.IN_PROGRESS
        : JobStatus.PENDING;
  }

  /// Records executions as missed while their job is still paused.
  static Reply pass(PauseCommand.PassPause pass, ApplyContext context) {
    Job job = context.writer().job(pass.id());
    boolean pausedAtFirst =
        job != null
            && job.status() == JobStatus.PAUSED
            && pass.missed().getFirst().equals(job.nextDue())
            && context.entry(job, pass.missed().getFirst()) == null;
    if (job == null || !pausedAtFirst) {
      return new Reply.Stale();
    }
    pass.missed()
        .forEach(due ->
            context
                .executions()
                .pass(job.number(), due, Outcome.MISSED, StoredReason.DUE_DURING_PAUSE.text()));
    context.writer().update(job, job.standing(pass.nextDue()));
    return new Reply.Done();
  }

  /// Applies [PauseCommand.ResumeJob], which records no outcomes for the instants during the pause.
  static Reply resume(PauseCommand.ResumeJob resume, ApplyContext context) {
    Job job = context.writer().job(resume.id());
    if (job == null) {
      return Refusals.notFound(resume.id());
    }
    if (job.status() != JobStatus.PAUSED) {
      return new Reply.Changed(job);
    }
    Instant next = next(job, resume.nextDue(), context);
    boolean over =
        next == null
            && context.has(LogFeature.PAUSE_OUTCOMES)
            && job.spec().schedule().hasInstants()
            && !context.hasOpen(job.number());
    JobStatus status = over ? JobStatus.COMPLETED : JobStatus.PENDING;
    Job after =
        HealthTransitions.resumed(job, context)
            .moved(status, next, context.now())
            .because(null)
            .with(null);
    context.writer().update(job, after);
    if (next != null && context.entry(job, next) == null) {
      context.executions().resume(after, next);
    }
    PausedExecutions.resume(after, context);
    PausedWaits.release(after, context);
    HeldRetries.end(after, context);
    OneTimeOverlapTransitions.startNext(after, context);
    RedeliveryPacing.fill(after, context);
    return new Reply.Changed(after);
  }

  /// Returns the due time at which a job resumes: the later of `proposed` and the job's current due
  /// time, so that a proposer with a slow clock can't move the job back. If the current execution
  /// is still open, returns its due time. Returns null if the job has already reached its last
  /// execution.
  private static @Nullable Instant next(Job job, Instant proposed, ApplyContext context) {
    Instant reached = job.nextDue();
    boolean open = context.entry(job, reached) != null;
    return reached == null || open || reached.isAfter(proposed) ? reached : proposed;
  }
}
