package io.scheduleddb.scheduler.policy;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.coordination.AppliedLog;
import io.scheduleddb.scheduler.coordination.InFlightCalls;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Applies the overlap policy to an execution that is due while an earlier one of its job is open.
/// An execution is open while it has an entry: before its call, during it, or between attempts.
///
/// # Backfills and redeliveries
///
/// Unless overlap is allowed, backfills and redeliveries wait for every due execution of their job,
/// and run oldest first. Scheduled executions ignore them, so a backfill never causes a scheduled
/// execution to be skipped.
///
/// # Triggers
///
/// A triggered execution waits for the earlier ones, and a scheduled time waits for triggered ones,
/// so that neither drops the other.
///
/// # Long backoffs
///
/// Under [RetryPolicy#stopsAtNextExecution], an execution that has used its first few attempts and
/// is waiting for a retry doesn't block other executions. It ends when a scheduled time is due, or
/// a trigger with the same payload.
///
/// # Backlog
///
/// Under `fire_all`, a job's own times wait for each other instead of being skipped or queued. That
/// needs no storage, because the job doesn't advance meanwhile. A dependent job has that policy by
/// default, so a run is still skipped if an earlier one began on time and is running. Under
/// `replace`, only misfires wait, so a call that hangs across a failover is still replaced.
/// Executions that were due during a pause wait under any misfire policy.
public final class OverlapRules {
  public static final String STILL_OPEN = "an earlier execution was still open";

  /// The maximum number of a job's open executions, not counting redeliveries and backfills. It is
  /// limited because a pause, replacement or cancel handles all of them in one transaction.
  public static final int MAX_OPEN = 10_000;

  public static final String TOO_MANY_OPEN = "the job already had " + MAX_OPEN + " open executions";

  /// If an execution is evaluated more than this long after its due time, the scheduler is behind,
  /// and the execution counts as backlog instead of as an overlap.
  private static final Duration ON_TIME_TOLERANCE = Duration.ofSeconds(1);

  private final JobStore.Reader reader;
  private final DueTimes dueTimes;
  private final InFlightCalls calls;
  private final AppliedLog log;

  OverlapRules(JobStore.Reader reader, DueTimes dueTimes, InFlightCalls calls, AppliedLog log) {
    this.log = log;
    this.reader = reader;
    this.dueTimes = dueTimes;
    this.calls = calls;
  }

  /// Decides on the first attempt of an execution that is due.
  DispatchDecision evaluate(SlotEntry entry, Job job, Instant now) {
    Policies policies = job.spec().policies();
    Overlap wanted = entry.cause().requestedOverlap();
    Overlap overlap = entry.cause().overlapOr(policies.overlap());
    boolean once = !job.spec().schedule().recurring() && wanted == null;
    if (once || overlap == Overlap.ALLOW) {
      return withinLimit(entry, job);
    }
    if (entry.cause().origin().isRedeliveryOrBackfill()) {
      return reader.hasPrecedence(job.number(), entry.due(), now)
          ? new DispatchDecision.Wait()
          : new DispatchDecision.Deliver();
    }
    if (job.spec().schedule() instanceof Schedule.After
        || entry.cause().overlap() == Overlap.QUEUE
        || (entry.cause().origin() == Origin.SCHEDULED && job.wasPausedAt(entry.due()))) {
      if (calls.isInFlight(job.id(), entry.due())) {
        // This attempt repeats a call whose delegate was lost. Earlier executions that were
        // unparked in the meantime wait for that call, so waiting for them would be a deadlock.
        return new DispatchDecision.Deliver();
      }
      DispatchDecision decision = overlapping(entry, job, overlap, now);
      return decision instanceof DispatchDecision.Deliver ? afterLater(entry, job, now) : decision;
    }
    return overlapping(entry, job, overlap, now);
  }

  /// Decides on an execution that may overlap others. Only a schedule is limited here; the state
  /// machine limits triggers, replacements and dependent jobs. An execution that must be delivered
  /// however late it is waits, which keeps its job from advancing.
  private DispatchDecision withinLimit(SlotEntry entry, Job job) {
    Schedule schedule = job.spec().schedule();
    if (!schedule.recurring()
        || !schedule.hasInstants()
        || entry.cause().origin() != Origin.SCHEDULED
        || !reader.hasOpenExecutionsBefore(job.number(), entry.due(), MAX_OPEN)) {
      return new DispatchDecision.Deliver();
    }
    return job.spec().policies().misfire() == Misfire.FIRE_ALL
            || job.wasPausedAt(entry.due())
            || overlapsAfterHold(entry, job)
        ? new DispatchDecision.Wait()
        : DispatchDecision.Skip.one(
            Outcome.SKIPPED, TOO_MANY_OPEN, dueTimes.after(job, entry.due(), 0));
  }

  /// Returns whether an execution may overlap another only because of a storage hold. That includes
  /// one that is on time, because the hold may have delayed the earlier one until just now.
  private boolean overlapsAfterHold(SlotEntry entry, Job job) {
    return entry.cause().origin() == Origin.SCHEDULED
        && reader.storageHold().lastsThrough(job.spec().startOf(entry.due()));
  }

  /// Makes an execution wait while one with a later scheduled time is running. That happens if
  /// predecessors end out of order, or if the job is triggered while it waits for them or is
  /// paused.
  DispatchDecision afterLater(SlotEntry entry, Job job, Instant now) {
    OpenExecutions later = OpenExecutions.of(reader, entry.job()).regular().after(entry.due());
    if (calls.dues(job.id()).stream().anyMatch(due -> !later.at(due).isEmpty())) {
      return new DispatchDecision.Later(now.plus(OneTimeOverlapRules.POLL));
    }
    OpenExecutions running =
        job.spec().target() instanceof Target.Worker ? later.in(QUEUED, LEASED) : later.in(LEASED);
    SlotEntry retry = entry.isFirst() ? reader.nextRetry(entry.job()) : null;
    boolean retrying = retry != null && !later.at(retry.due()).isEmpty();
    return running.isEmpty() && !retrying
        ? new DispatchDecision.Deliver()
        : new DispatchDecision.Wait();
  }

  /// Makes a retry wait while another execution is running, if a pause has let both start.
  ///
  /// @param hasTicket whether it may hold a key or capacity that a queued or suspended execution
  ///   needs, in which case it waits only for calls
  DispatchDecision retryAfterPause(SlotEntry entry, Job job, boolean hasTicket, Instant now) {
    if (!job.spec().schedule().recurring()
        || entry.cause().origin().isRedeliveryOrBackfill()
        || entry.cause().overlapOr(job.spec().policies().overlap()) == Overlap.ALLOW
        || calls.isInFlight(job.id(), entry.due())
        || !PauseRules.mayBeOutOfOrder(entry, reader.notes())) {
      return new DispatchDecision.Deliver();
    }
    OpenExecutions open = OpenExecutions.of(reader, entry.job()).regular();
    if (calls.dues(job.id()).stream().anyMatch(due -> !open.at(due).isEmpty())) {
      return new DispatchDecision.Later(now.plus(OneTimeOverlapRules.POLL));
    }
    return hasTicket || open.in(QUEUED, LEASED).isEmpty()
        ? new DispatchDecision.Deliver()
        : new DispatchDecision.Wait();
  }

  private OpenExecutions earlier(SlotEntry entry) {
    return OpenExecutions.of(reader, entry.job()).before(entry.due());
  }

  /// Returns whether an execution is backlog instead of an overlap. A dependent job isn't late
  /// because its predecessors took long. But it is late if it was due before an earlier execution
  /// was unblocked, because its predecessors are then working through a backlog.
  private boolean isBacklog(SlotEntry entry, Job job, Overlap overlap, Instant now) {
    Duration tolerance = overlap == Overlap.REPLACE ? MisfireRules.GRACE : ON_TIME_TOLERANCE;
    Instant onTimeUntil = job.spec().startOf(entry.due()).plus(tolerance);
    if (!(job.spec().schedule() instanceof Schedule.After after)) {
      return now.isAfter(onTimeUntil);
    }
    return now.isAfter(entry.at().plus(tolerance))
        || earlier(entry).startingAfter(onTimeUntil.plus(after.delay())).stream()
            .anyMatch(SlotEntry::isFirst);
  }

  private DispatchDecision overlapping(SlotEntry entry, Job job, Overlap overlap, Instant now) {
    if (!reader.hasOpenExecutionBefore(job.number(), entry.due())) {
      return new DispatchDecision.Deliver();
    }
    if (entry.cause().equals(SlotEntry.Cause.DEFERRED)) {
      return new DispatchDecision.Wait();
    }
    if (job.spec().retry().stopsAtNextExecution() && areInLongBackoff(entry, job, now)) {
      return new DispatchDecision.Replace(replacedBy(entry.due()));
    }
    // A trigger waits in memory instead of being parked, because its waiting doesn't keep the job
    // from advancing.
    boolean isScheduled = entry.cause().origin() == Origin.SCHEDULED;
    Misfire misfire = job.spec().policies().misfire();
    if (waitsInMemory(entry, job)
        || (isScheduled && job.wasPausedAt(entry.due()))
        || overlapsAfterHold(entry, job)
        || (misfire == Misfire.FIRE_ALL
            && (isBacklog(entry, job, overlap, now) || keepsOrder(entry, job, overlap)))) {
      return new DispatchDecision.Wait();
    }
    if (isScheduled && overlap == Overlap.SKIP && mayWait(entry, job, now)) {
      return new DispatchDecision.Defer(
          "an earlier execution " + describeEarlier(entry, job),
          dueTimes.after(job, entry.due(), 0));
    }
    return switch (overlap) {
      case SKIP ->
          DispatchDecision.Skip.one(
              Outcome.SKIPPED,
              "an earlier execution " + describeEarlier(entry, job),
              dueTimes.after(job, entry.due(), 0));
      case QUEUE ->
          new DispatchDecision.Defer(
              "an earlier execution was still waiting", dueTimes.after(job, entry.due(), 0));
      case REPLACE -> new DispatchDecision.Replace(replacedBy(entry.due()));
      case ALLOW -> new DispatchDecision.Deliver();
    };
  }

  /// Returns whether an execution keeps its start time while it waits for the earlier ones, instead
  /// of being skipped or parked.
  public static boolean waitsInMemory(SlotEntry entry, Job job) {
    SlotEntry.Cause cause = entry.cause();
    return cause.requestedOverlap() == Overlap.QUEUE
        || (cause.equals(SlotEntry.Cause.DEFERRED)
            && job.spec().schedule().recurring()
            && job.spec().policies().overlap() != Overlap.ALLOW)
        || (cause.origin() == Origin.TRIGGERED
            && cause.overlap() == null
            && job.spec().schedule() instanceof Schedule.After
            && job.spec().policies().queuesTriggeredRuns());
  }

  /// Returns whether a due entry is waiting in memory for an earlier execution.
  public static boolean isBehindAnother(SlotEntry entry, JobStore.Reader reader) {
    Job job =
        entry.isFirst() && reader.hasOpenExecutionBefore(entry.job(), entry.due())
            ? reader.job(entry.job())
            : null;
    return job != null
        && (waitsInMemory(entry, job)
            || (job.spec().schedule().recurring()
                && entry.cause().origin() == Origin.SCHEDULED
                && job.spec().policies().overlap() != Overlap.ALLOW
                && (job.spec().policies().misfire() == Misfire.FIRE_ALL
                    || job.wasPausedAt(entry.due()))));
  }

  /// Returns whether every earlier open execution is only waiting for a later retry, possibly hours
  /// away. During its first few quick attempts, an execution still counts as running.
  private boolean areInLongBackoff(SlotEntry entry, Job job, Instant now) {
    // Under `queue`, nothing else would deliver the payload of a trigger.
    boolean queues = entry.cause().overlapOr(job.spec().policies().overlap()) == Overlap.QUEUE;
    boolean isTrigger = queues && entry.cause().origin() == Origin.TRIGGERED;
    if (isTrigger && reader.notes().payload(entry.job(), entry.due()) != null) {
      return false;
    }
    return earlier(entry).regular().stream()
        .allMatch(open ->
            isInLongBackoff(open, now)
                && !calls.isInFlight(job.id(), open.due())
                && (isTrigger
                    ? yieldsToTrigger(open, job, reader.notes())
                    : !(queues && reader.notes().payload(open.job(), open.due()) != null)));
  }

  /// Returns whether a trigger without a payload does the work of an execution, and so can end its
  /// retries. Under `fire_all`, each of a job's own times is other work.
  static boolean yieldsToTrigger(SlotEntry open, Job job, NoteStore.Reader notes) {
    return switch (open.cause().origin()) {
      case SCHEDULED ->
          job.spec().policies().misfire() != Misfire.FIRE_ALL
              || !job.spec().schedule().hasInstants();
      case TRIGGERED -> notes.payload(open.job(), open.due()) == null;
      case BACKFILLED, REDELIVERED -> false;
    };
  }

  private boolean isInLongBackoff(SlotEntry open, Instant now) {
    boolean soon = open.state() == QUEUED || !open.at().isAfter(now.plus(MisfireRules.GRACE));
    return !open.isFirst()
        && open.state() != PARKED
        && open.state() != LEASED
        && !reader.leases().isSuspended(open)
        && (hasUsedQuickAttempts(open) || !soon);
  }

  /// Returns whether the execution has used up its first few attempts, which have short delays.
  private boolean hasUsedQuickAttempts(SlotEntry entry) {
    return RetryBudget.countedAttempt(reader.notes(), entry) > RetryPolicy.QUICK_ATTEMPTS;
  }

  /// Returns whether `fire_all` makes a scheduled time wait although it is on time.
  private boolean keepsOrder(SlotEntry entry, Job job, Overlap overlap) {
    return entry.cause().origin() == Origin.SCHEDULED
        && overlap != Overlap.REPLACE
        && (job.spec().schedule().hasInstants()
            || earlier(entry).regular().in(QUEUED).stream().anyMatch(SlotEntry::isFirst)
            || earlier(entry).regular().stream()
                .noneMatch(open -> open.cause().equals(SlotEntry.Cause.SCHEDULE)));
  }

  /// Returns whether the state machine may keep a scheduled time despite `skip`: the earlier
  /// executions were triggered, the oldest scheduled one may not have started, or it is late
  /// itself.
  private boolean mayWait(SlotEntry entry, Job job, Instant now) {
    return log.has(LogFeature.WAITING_TIMES)
        && (MisfireRules.isLastMisfire(job, entry.due(), now)
            || earlier(entry).regular().stream()
                .filter(open -> open.cause().origin() == Origin.SCHEDULED)
                .limit(1)
                .allMatch(open ->
                    job.spec().policies().misfire() == Misfire.FIRE_LAST
                        && open.isFirst()
                        && (open.state() == QUEUED || open.state() == PARKED)));
  }

  private String describeEarlier(SlotEntry entry, Job job) {
    return Optional.ofNullable(earlier(entry).in(QUEUED).first())
        .map(open ->
            reader.queues().standing(job.spec().placement(), open.job(), open.due()).ticket())
        .map(ticket -> "was still waiting for " + ticket.reason())
        .orElse("was still open");
  }

  /// Returns whether the job's newest execution is due and replaces this earlier one, which then
  /// makes no further attempt.
  boolean isReplaced(SlotEntry entry, Job job, Instant now) {
    Instant newest = job.nextDue();
    Instant nominal = now.minus(job.spec().offset());
    Overlap overlap = job.spec().policies().overlap();
    boolean keepsRetrying =
        overlap == Overlap.ALLOW
            || (overlap == Overlap.QUEUE && !job.spec().schedule().recurring());
    boolean inLongBackoff =
        job.spec().retry().stopsAtNextExecution()
            && !keepsRetrying
            && hasUsedQuickAttempts(entry)
            && !reader.leases().isSuspended(entry);
    return !entry.cause().origin().isRedeliveryOrBackfill()
        && (overlap == Overlap.REPLACE || inLongBackoff)
        && job.status() != JobStatus.PAUSED
        && newest != null
        && entry.due().isBefore(newest)
        && !job.wasPausedAt(newest)
        && !newest.isAfter(nominal)
        && (inLongBackoff || !MisfireRules.isBacklog(Duration.between(newest, nominal)));
  }

  /// Returns whether an entry is a retry that its job's next scheduled time ends as a failure.
  public static boolean failsAtNextTime(SlotEntry entry, Job job) {
    return !entry.isFirst()
        && job.spec().schedule().recurring()
        && job.spec().retry().stopsAtNextExecution();
  }

  static String replacedBy(Instant due) {
    return "replaced by the execution scheduled at " + due;
  }
}
