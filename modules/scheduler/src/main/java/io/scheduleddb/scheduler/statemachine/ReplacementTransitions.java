package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.DeclarationState;
import io.scheduleddb.api.job.Declarations;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schedule.ScheduleEdit;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.CalendarTransitions;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase;
import io.scheduleddb.scheduler.statemachine.core.FixedDelayTransitions;
import io.scheduleddb.scheduler.statemachine.core.GrantTransitions;
import io.scheduleddb.scheduler.statemachine.core.ParkedExecutions;
import io.scheduleddb.scheduler.statemachine.queue.QueueTicketTransitions;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Replaces the spec of a job.
///
/// # Switching schedules
///
/// The old schedule applies up to the proposer's time (`from`) and the new one after it, so each
/// instant belongs to exactly one schedule. An old execution keeps its entry if it is due by `from`
/// or has started, and is then delivered according to the new spec. The same applies to retries,
/// triggers, redeliveries and backfills. All other old executions are removed, and so is one that
/// the request postpones; see [KeptExecutions], [PostponedRetries] and [UncertainCalls].
///
/// An old execution that is due after `from` may already have started, under a deposed leader or
/// under a leader whose clock is ahead of the proposer's. The new schedule must begin after every
/// such execution, or it could produce the same instant again. A command that violates this rule is
/// stale, and the proposer recomputes it with a later `from`.
final class ReplacementTransitions {
  private ReplacementTransitions() {}

  static Reply replace(JobCommand.ReplaceJob request, ApplyContext context) {
    Job job = context.writer().job(request.id());
    Reply early = ReplacementRules.earlyReply(request, job, context);
    if (early != null) {
      return early;
    }
    Reply reply =
        GraphTransitions.withLinks(
            request.job().spec(),
            job,
            context,
            (spec, relinks) -> replace(request.with(spec), job, relinks, context));
    if (reply instanceof Reply.Stored stored) {
      if (job != null) {
        UniqueJobs.replaced(job, stored.job(), context);
        moveTrace(job, stored.job(), request.job().trace(), context);
        HeldExecutions.replaced(job, stored.job(), request, context);
      }
      DebounceTransitions.supersedeRetries(stored.job(), request, context);
      IdempotencyTransitions.note(request.key(), stored.job(), null, context);
    }
    return reply;
  }

  /// Gives the execution that a request has scheduled for a one-time job the context of that
  /// request.
  private static void moveTrace(
      Job before, Job after, @Nullable TraceContext trace, ApplyContext context) {
    Instant old = before.nextDue();
    Instant due = after.nextDue();
    if (trace == null || due == null || due.equals(old) || !context.has(LogFeature.PASSES)) {
      return;
    }
    if (old != null
        && context.entry(after, old) == null
        && context.writer().outcome(after.number(), old) == null) {
      context.putNote(after.number(), old, ExecutionNote.REQUEST_TRACE, null);
    }
    if (!after.spec().schedule().recurring()) {
      context.putNote(after.number(), due, ExecutionNote.REQUEST_TRACE, trace);
    }
  }

  /// @param relinks whether the job gets other predecessors, even if they have the same IDs
  private static Reply replace(
      JobCommand.ReplaceJob request, @Nullable Job job, boolean relinks, ApplyContext context) {
    if (job == null) {
      return create(request, context);
    }
    JobCommand.ReplaceJob replace = DebounceTransitions.inRound(request, job, context);
    JobSpec spec = replace.job().spec();
    if (spec.equals(job.spec()) && !relinks) {
      // A generated ID leaves no lasting purge mark. This caller knows the ID and can repeat the
      // request, so the ID now counts as the caller's.
      if (!spec.schedule().recurring()
          && IdOrigin.of(context.writer().fingerprint(job.number())) != IdOrigin.CALLER) {
        context.writer().replace(job, job, replace.job().fingerprint());
      }
      return new Reply.Stored(job, false);
    }
    GrantTransitions.claimStarted(job, replace, context);
    if (ReplacementRules.keepsSchedule(job, replace, relinks)) {
      new ReplacedExecutions(job, replace, context)
          .leaveOldSpec(!request.job().spec().isDueAs(job.spec()));
      return replaceKeepingSchedule(job, replace, context);
    }
    if (replace.declaration() == DeclarationState.MARKER) {
      return Declarations.canStayEnded(job, spec)
          ? replaceKeepingSchedule(job, replace, context)
          : new Reply.Stale();
    }
    if (assumesOldSchedule(replace)) {
      return new Reply.Stale();
    }
    Reply refusal =
        job.isDeclarationMarker()
            ? NamespaceLimits.rejectionReason(spec.id().namespace(), 1, context)
            : null;
    if (refusal == null) {
      refusal = ReplacementRules.scheduleRefusal(job, replace, context);
    }
    return refusal != null ? refusal : reschedule(job, replace, context);
  }

  /// Stores a job that doesn't exist yet. A declaration whose schedule has ended gets no execution.
  private static Reply create(JobCommand.ReplaceJob replace, ApplyContext context) {
    boolean hasEnded = replace.declaration() == DeclarationState.MARKER;
    if (!hasEnded && assumesOldSchedule(replace)) {
      return new Reply.Stale();
    }
    Reply refusal = ReplacementRules.creationRefusal(replace, context);
    if (refusal == null) {
      refusal =
          hasEnded
              ? NamespaceLimits.markerRejectionReason(replace.id().namespace(), context)
              : NamespaceLimits.rejectionReason(replace.id().namespace(), 1, context);
    }
    return refusal != null ? refusal : NewJobs.store(replace.job(), replace.declaration(), context);
  }

  /// Returns whether the proposer found the schedule unchanged, and so computed no first time.
  private static boolean assumesOldSchedule(JobCommand.ReplaceJob replace) {
    Schedule schedule = replace.job().spec().schedule();
    return schedule.recurring()
        && schedule.hasInstants()
        && !replace.job().firstDue().isAfter(replace.from())
        && !movesIntoPast(replace);
  }

  /// Returns whether new exclusions have moved the job's next run to a time that has passed.
  private static boolean movesIntoPast(JobCommand.ReplaceJob replace) {
    return replace.job().spec().exclude().policy() == JobExclusions.Policy.PREVIOUS_DAY
        && replace.job().firstDue().isBefore(replace.from());
  }

  /// Replaces a spec that has the same due instants. Pending entries are kept. So is the job's next
  /// due time, which must therefore still be recomputed if the job was marked for rescheduling.
  private static Reply.Stored replaceKeepingSchedule(
      Job job, JobCommand.ReplaceJob replace, ApplyContext context) {
    JobCommand.CreateJob create = replace.job();
    Job after = job.replaced(create.spec(), job.nextDue(), job.executions(), context.now());
    boolean marked =
        context.has(LogFeature.MARKS_FOLLOW_SCHEDULE)
            && context.writer().calendars().needsRescheduling(job.number());
    context.writer().replace(job, after, create.fingerprint());
    if (marked) {
      CalendarTransitions.markForRescheduling(after, context);
    }

    QueueTicketTransitions.move(job, after, context);
    ParkedExecutions.unpark(after, context);
    JitterTransitions.replaced(job, after, replace, context);
    return new Reply.Stored(after, false);
  }

  private static Reply reschedule(Job job, JobCommand.ReplaceJob replace, ApplyContext context) {
    Instant first = replace.job().firstDue();
    SlotEntry retry = PostponedRetries.of(job, replace, context);
    if (retry != null && PostponedRetries.isSameWork(job, replace)) {
      new ReplacedExecutions(job, replace, context).leaveOldSpec(false);
      Reply.Stored stored = replaceKeepingSchedule(job, replace, context);
      PostponedRetries.move(stored.job(), first, context);
      return stored;
    }
    if (retry != null) {
      PostponedRetries.supersede(retry, context);
    }
    KeptExecutions executions = new KeptExecutions(job, replace, context);
    List<Instant> recipients = executions.withdrawnWithEvents();
    if (!replace.job().spec().schedule().hasInstants()) {
      Instant destination = EarlyEvents.destination(replace.job());
      Job waiting = switchSchedule(job, replace, null, context);
      recipients.forEach(due -> EarlyEvents.move(job, due, destination, context));
      return new Reply.Stored(waiting, false);
    }
    SlotEntry same = context.entry(job, first);
    boolean open = same != null && executions.isKept(same);
    Job after = switchSchedule(job, replace, first, context);
    recipients.forEach(due -> EarlyEvents.move(job, due, first, context));
    if (FixedDelayTransitions.awaitsEnd(after, context)) {
      return new Reply.Stored(FixedDelayTransitions.withdrawNext(after, context), false);
    }
    if (after.status() != JobStatus.PAUSED && !open) {
      Timed start = new Timed(startOf(after.spec().startOf(first), same, context));
      context.executions().open(after, first, SlotEntry.Cause.SCHEDULE, start);
    }
    JitterTransitions.replaced(job, after, replace, context);
    return new Reply.Stored(after, false);
  }

  /// Stores the new spec, and settles the executions of the old schedule.
  ///
  /// @param first the new schedule's first instant, or null if it has none
  private static Job switchSchedule(
      Job job, JobCommand.ReplaceJob replace, @Nullable Instant first, ApplyContext context) {
    ReplacedExecutions executions = new ReplacedExecutions(job, replace, context);
    long removed =
        (context.has(LogFeature.MISSED_NOT_COUNTED) ? uncounted(job, replace, context) : 0)
            + executions.removeUnkept();
    executions.leaveOldSpec(true);
    long missed =
        context.has(LogFeature.MISSED_NOT_COUNTED) ? 0 : passed(job, replace.missed(), replace);
    List<Instant> held = HeldTimes.outlasting(job, replace, context);
    long passed = passed(job, replace.due(), replace) + missed + held.size();
    Job after =
        job.replaced(
            replace.job().spec(),
            first,
            job.executions() - removed + passed + (first == null ? 0 : 1),
            context.now());
    after =
        job.status() == JobStatus.PAUSED
            ? after
            : after.as(JobStatus.PENDING).because(null).with(null);
    CalendarTransitions.unmark(job, context);
    context.writer().replace(job, after, replace.job().fingerprint());
    QueueTicketTransitions.move(job, after, context);
    ParkedExecutions.unpark(after, context);
    ScheduleEdit edit = after.spec().edit();
    if (edit != null && edit.dropped() != null && !edit.equals(job.spec().edit())) {
      context.events().drop(job.number(), edit.dropped());
    }
    if (isRunning(job)) {
      settleOverdue(job, after, replace, context);
    } else if (job.status() == JobStatus.PAUSED && HeldTimes.areKept(job, context)) {
      HeldTimes.replaced(job, after, held, replace, context);
    } else if (job.status() == JobStatus.PAUSED) {
      settlePaused(job, replace, context);
    }
    return after;
  }

  /// Returns the start time for the new schedule's first attempt. If the attempt replaces the entry
  /// `before`, its start time must differ from that entry's, because a late command about the old
  /// entry would otherwise match the new one. If `before` is parked or queued, its original start
  /// time is unknown, but can't be later than now.
  private static Instant startOf(Instant start, @Nullable SlotEntry before, ApplyContext context) {
    if (before == null) {
      return start;
    }
    boolean waits = context.has(LogFeature.UNIQUE_START_TIMES) && before.state() instanceof Untimed;
    Instant taken = waits ? context.now() : before.at();
    return taken.isBefore(start) ? start : taken.plusMillis(1);
  }

  /// Returns 1 if the job's newest execution no longer counts, because it is missed or is dropped
  /// without ever having had an entry. Otherwise, returns 0.
  private static int uncounted(Job job, JobCommand.ReplaceJob replace, ApplyContext context) {
    Instant next = job.nextDue();
    SlotEntry entry = context.entry(job, next);
    boolean missed =
        job.status() == JobStatus.PAUSED
            ? next != null && entry == null
            : entry != null && isMissed(entry, job, replace, context);
    return missed ? 1 : 0;
  }

  /// Returns whether the replacement records an open execution as missed. The proposer lists
  /// instants of the schedule, and may have read the job long ago. A listed instant can therefore
  /// belong to a redelivery, or to an execution that is queued or waiting for a retry.
  private static boolean isMissed(
      SlotEntry entry, Job job, JobCommand.ReplaceJob replace, ApplyContext context) {
    boolean next = entry.due().equals(job.nextDue()) && entry.cause().origin() == Origin.SCHEDULED;
    return (next || !context.has(LogFeature.REPLACEMENT_MISSES_ONLY_NEXT))
        && replace.missed().contains(entry.due())
        && !ExecutionPhase.of(job, entry, replace.inFlight(), context).mayBeRunning();
  }

  private static boolean isRunning(Job job) {
    return !job.status().isFinal() && job.status() != JobStatus.PAUSED && job.nextDue() != null;
  }

  /// Counts the instants in `dues`, up to the replacement's `from`, that the job hasn't advanced to
  /// yet.
  private static long passed(Job job, List<Instant> dues, JobCommand.ReplaceJob replace) {
    return dues.stream().filter(due -> isAhead(job, due, replace)).count();
  }

  /// A fixed delay has no instant beyond the job's next one. If the command lists such an instant,
  /// its proposer read the job before another replacement.
  private static boolean isAhead(Job job, Instant due, JobCommand.ReplaceJob replace) {
    return isRunning(job)
        && !(job.spec().schedule() instanceof Schedule.FixedDelay)
        && due.isAfter(job.nextDue())
        && !due.isAfter(replace.from());
  }

  /// Records the paused job's next due time as missed, if it has passed. The proposer has already
  /// recorded the earlier due times of the pause.
  private static void settlePaused(Job job, JobCommand.ReplaceJob replace, ApplyContext context) {
    Instant next = job.nextDue();
    if (next != null
        && !next.isAfter(replace.from())
        && context.entry(job, next) == null
        && !new KeptExecutions(job, replace, context).postpones(next)) {
      context
          .executions()
          .pass(job.number(), next, Outcome.MISSED, StoredReason.DUE_DURING_PAUSE.text());
    }
  }

  /// Handles the overdue instants of the old schedule: each one is either scheduled for delivery or
  /// recorded as missed.
  private static void settleOverdue(
      Job job, Job after, JobCommand.ReplaceJob replace, ApplyContext context) {
    String outage =
        context.has(LogFeature.REWORDED_REASONS)
            ? MisfireRules.OUTAGE_REASON
            : "left behind by an outage";
    for (Instant missed : replace.missed()) {
      SlotEntry entry = context.entry(job, missed);
      boolean dropped = entry != null && isMissed(entry, job, replace, context);
      if (entry != null && dropped) {
        context.executions().remove(entry);
      }
      if (dropped || isAhead(job, missed, replace)) {
        String reason =
            job.missedAt(missed) != null || job.wasPausedAt(missed)
                ? MisfireRules.pauseReason(job).text()
                : outage;
        context.executions().pass(job.number(), missed, Outcome.MISSED, reason);
      }
    }
    replace.due().stream()
        .filter(due -> isAhead(job, due, replace))
        // Skip an instant that already has an entry. That happens if its execution was cancelled
        // before it was due and is now being redelivered.
        .filter(due -> context.entry(job, due) == null)
        .forEach(due -> context.executions().schedule(after, due));
  }
}
