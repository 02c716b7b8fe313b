package io.scheduleddb.scheduler.policy;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.coordination.AppliedLog;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.coordination.InFlightCalls;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides whether a due entry is delivered, waits, or ends without a call.
///
/// It reads the store and [InFlightCalls]. Dispatcher thread only.
public final class DispatchRules {
  /// How many executions of a job [#makesCalls] reads at most.
  private static final int MAX_EXAMINED = 32;

  private final JobStore.Reader reader;
  private final DueTimes dueTimes;
  private final MisfireRules misfires;
  private final OverlapRules overlaps;
  private final OneTimeOverlapRules oneTimeOverlaps;
  private final InFlightCalls calls;
  private final AppliedLog log;
  private Instant since = Instant.MAX;
  private Instant begun = Instant.EPOCH;
  private Instant outageEnd = Instant.EPOCH;

  public DispatchRules(
      JobStore.Reader reader, DueTimes dueTimes, InFlightCalls calls, AppliedLog log) {
    this.reader = reader;
    this.calls = calls;
    this.dueTimes = dueTimes;
    this.misfires = new MisfireRules(dueTimes);
    this.overlaps = new OverlapRules(reader, dueTimes, calls, log);
    this.oneTimeOverlaps = new OneTimeOverlapRules(reader, calls, log);
    this.log = log;
  }

  /// Starts a new epoch. Earlier leaders never saw a job that was created after `since`, so they
  /// can't have made a call for it. The entries of such a job are therefore never uncertain, even
  /// if they were due before this leader got the grant for their slot.
  public void lead(Instant since) {
    this.since = since;
  }

  /// Notes that this epoch makes calls from `now` on. All calls of earlier leaders started before
  /// `now`.
  public void begin(Instant now) {
    this.begun = now;
    unavailableUntil(now);
  }

  /// Notes that no call could start until `now`. Later misfires are caused by overload.
  public void unavailableUntil(Instant now) {
    outageEnd = now;
  }

  private boolean isUncertain(SlotEntry entry, Job job, Grant grant) {
    return calls.lostAt(entry) != null
        || (!job.createdAt().isAfter(since)
            && earlierHolderMayHaveCalled(reader, entry, job, grant));
  }

  /// Returns whether an earlier holder of the slot may have made the call of an entry.
  public static boolean earlierHolderMayHaveCalled(
      JobStore.Reader reader, SlotEntry entry, Job job, Grant grant) {
    if (!grant.leavesUncertain(entry)) {
      return false;
    }
    if (job.spec().policies().delivery() != Guarantee.AT_MOST_ONCE || !grant.requiresClaim(entry)) {
      return true;
    }
    Long claimedUnder = reader.claimFence(entry);
    return claimedUnder != null && claimedUnder < grant.fence();
  }

  /// Returns whether any leader may call one of a job's executions. That is true even for a worker
  /// job if it had a URL while one of them was open.
  public static boolean makesCalls(Job job, JobStore.Reader reader) {
    if (!(job.spec().target() instanceof Target.Worker)) {
      return true;
    }
    List<SlotEntry> timed =
        OpenExecutions.of(reader, job.number()).timedOr().stream().limit(MAX_EXAMINED).toList();
    return timed.size() == MAX_EXAMINED
        || timed.stream()
            .anyMatch(
                each -> reader.notes().note(each.job(), each.due(), ExecutionNote.CALLED) != null);
  }

  /// Returns the decision for a due entry.
  ///
  /// @param ticket the execution's queue ticket, or null if it has none
  public DispatchDecision evaluate(
      SlotEntry entry, Job job, Grant grant, @Nullable QueueTicket ticket, Instant now) {
    DispatchDecision decision = decide(entry, job, grant, ticket, now);
    if (dropsProgress(decision, entry, job)) {
      decision = new DispatchDecision.Deliver();
    }
    if (oneTimeOverlaps.applyTo(entry, job)) {
      decision = oneTimeOverlaps.withoutOverlap(decision, entry, job, now);
    }
    if (decision instanceof DispatchDecision.Wait
        && ticket != null
        && ticket.stage() == QueueTicket.Stage.ADMITTED
        && !calls.hasOtherInFlight(job.id(), entry.due())
        && OpenExecutions.of(reader, entry.job()).in(LEASED).isEmpty()) {
      // This execution holds queue capacity that earlier executions may be waiting for. To avoid
      // a deadlock, it waits only if another call of the job is in flight.
      return new DispatchDecision.Deliver();
    }
    return decision instanceof DispatchDecision.CatchUp
        ? new DispatchDecision.CatchUp(ticket != null || isBacklog(entry, job))
        : decision;
  }

  /// Returns whether a policy for new executions would drop one that has steps or has been
  /// suspended. The dispatcher sees such an execution again if its job moves to another queue.
  private boolean dropsProgress(DispatchDecision decision, SlotEntry entry, Job job) {
    boolean drops =
        decision instanceof DispatchDecision.Skip skip
            ? skip.outcome() == Outcome.SKIPPED || skip.outcome() == Outcome.MISSED
            : decision instanceof DispatchDecision.Defer && job.spec().schedule().recurring();
    return drops
        && job.spec().target() instanceof Target.Worker
        && StepRecords.stateOf(reader.notes(), entry).hasProgress();
  }

  /// Returns whether an execution is late for a reason other than a burst: it was already a misfire
  /// when this epoch began making calls, it was due while its job was paused, or it is a backfill
  /// or redelivery.
  private boolean isBacklog(SlotEntry entry, Job job) {
    return entry.at().isBefore(begun.minus(MisfireRules.GRACE))
        || entry.cause().origin().isRedeliveryOrBackfill()
        || job.wasPausedAt(entry.due());
  }

  private DispatchDecision decide(
      SlotEntry entry, Job job, Grant grant, @Nullable QueueTicket ticket, Instant now) {
    boolean isAdmitted = ticket != null && ticket.stage() == QueueTicket.Stage.ADMITTED;
    boolean uncertain = isUncertain(entry, job, grant);
    Cancellation cancellation = Cancellation.of(job, entry, reader.notes());
    // A job without a URL makes no call, so its execution is normally safe to repeat.
    if (uncertain && (job.spec().target() instanceof Target.Http || mayBeCalledTwice(entry, job))) {
      boolean hasKey = isAdmitted && hasLimitedKey(job);
      Instant over = hasKey ? callDeadline(entry, job) : now;
      if (now.isBefore(over)) {
        return new DispatchDecision.Later(over);
      }
      if (job.spec().policies().delivery() == Guarantee.AT_MOST_ONCE) {
        return skip(job, entry, Outcome.UNKNOWN, "the node that was delivering it stopped");
      }
      if (job.status() == JobStatus.CANCELLED) {
        return skip(job, entry, Outcome.UNKNOWN, "cancelled while a call may have been in flight");
      }
    }
    if (cancellation != null) {
      return skip(job, entry, Outcome.CANCELLED, cancellation.reason());
    }
    if (PauseRules.stops(job, entry, reader.notes())) {
      return new DispatchDecision.Hold();
    }
    if (job.nextDue() != null && overlaps.isReplaced(entry, job, now) && newestMayReplace(job)) {
      return OverlapRules.failsAtNextTime(entry, job) && !reader.leases().isSuspended(entry)
          ? skip(job, entry, Outcome.FAILED, StoredReason.RETRIES_ENDED.text())
          : skip(job, entry, Outcome.CANCELLED, OverlapRules.replacedBy(job.nextDue()));
    }
    RetryRules.StartDeadline deadline =
        RetryRules.startDeadline(job, entry, reader.notes(), reader.leases());
    if (deadline != null && now.isAfter(deadline.at())) {
      return skip(job, entry, deadline.outcome(), deadline.reason());
    }
    String exclusion = uncertain && !followsCalendars(entry, job) ? null : exclusion(entry, job);
    if (exclusion != null && !wasTried(entry, job)) {
      return skip(
          job,
          entry,
          uncertain && makesCalls(job, reader) ? Outcome.UNKNOWN : Outcome.SKIPPED,
          StoredReason.EXCLUDED.text() + exclusion + " after it was scheduled");
    }
    if (ticket != null
        && (ticket.stage() == QueueTicket.Stage.RETRY
            || ticket.stage() == QueueTicket.Stage.SUSPENDED)
        && entry.isFirst()) {
      // A worker has released it. The policies were applied when it was first queued.
      return new DispatchDecision.Deliver();
    }
    if (isAdmitted && entry.isFirst()) {
      return waited(entry, job, now);
    }
    DispatchDecision decision =
        entry.isFirst() ? first(entry, job, now) : retry(entry, job, ticket, now);
    if (uncertain
        && (entry.cause().origin() == Origin.TRIGGERED
            || job.spec().schedule() instanceof Schedule.After)
        && decision instanceof DispatchDecision.Skip(_, var outcome, _, _)
        && outcome == Outcome.SKIPPED) {
      // An earlier leader may already have delivered this triggered execution. The overlap can
      // have arisen afterward, if the job was resumed and opened an execution with an earlier due
      // time. A dependent job can be unblocked out of order, too. So wait instead of skipping.
      return oneTimeOverlaps.applyTo(entry, job)
          ? new DispatchDecision.Defer(OverlapRules.STILL_OPEN, null)
          : new DispatchDecision.Wait();
    }
    boolean behind =
        MisfireRules.isBacklog(Duration.between(entry.at(), now))
            || (entry.isFirst() && entry.cause().origin().isRedeliveryOrBackfill());
    return decision instanceof DispatchDecision.Deliver && behind
        ? new DispatchDecision.CatchUp()
        : decision;
  }

  /// Returns whether a job has calendars, and none has changed since an execution became due. An
  /// uncertain call counts as started, so a later exclusion doesn't stop it. But one that was
  /// already excluded can only have been made by a deposed leader, and must not be repeated.
  private boolean followsCalendars(SlotEntry entry, Job job) {
    List<String> names = job.spec().exclude().calendars();
    return !names.isEmpty()
        && names.stream()
            .map(reader.calendars()::calendar)
            .allMatch(calendar -> calendar == null || calendar.updatedAt().isBefore(entry.due()));
  }

  private boolean hasLimitedKey(Job job) {
    Queue queue = reader.queues().queue(job.spec().placement().name());
    String key = job.spec().placement().key();
    return key != null && (queue == null || queue.concurrencyOf(key) > 0);
  }

  /// Returns false if the job's newest execution was triggered with an overlap policy other than
  /// `replace`. Under `skip`, the two executions would otherwise each end because of the other.
  private boolean newestMayReplace(Job job) {
    return OpenExecutions.of(reader, job.number())
        .at(Objects.requireNonNull(job.nextDue()))
        .stream()
        .allMatch(
            open -> open.cause().overlapOr(Policies.Overlap.REPLACE) == Policies.Overlap.REPLACE);
  }

  /// Returns whether an uncertain execution must end as unknown even though its job currently has
  /// no URL. The job may have had a URL when an earlier leader called it, and may get one again
  /// while the execution is queued. The log doesn't record that a queued execution was uncertain,
  /// so the receiver would then be called a second time. A claim proves that the job had a URL.
  private boolean mayBeCalledTwice(SlotEntry entry, Job job) {
    Policies policies = job.spec().policies();
    return policies.delivery() == Guarantee.AT_MOST_ONCE
        && (job.spec().placement().waits()
            || policies.overlap() == Policies.Overlap.QUEUE
            || reader.claimFence(entry) != null);
  }

  /// Returns whether an entry may have been delivered before it was queued again and got a new
  /// start time. Its job may have left the queue since.
  private boolean wasTried(SlotEntry entry, Job job) {
    QueueTicket ticket =
        reader.queues().standing(job.spec().placement(), entry.job(), entry.due()).ticket();
    return (ticket != null && ticket.tried())
        || reader.notes().note(entry.job(), entry.due(), ExecutionNote.TRIED) != null;
  }

  /// Returns a description of what excludes a scheduled execution, or null if nothing does. A
  /// scheduled execution can be excluded if a calendar has changed and the job wasn't rescheduled
  /// in time.
  private @Nullable String exclusion(SlotEntry entry, Job job) {
    boolean planned = entry.isFirst() && entry.cause().origin() == Origin.SCHEDULED;
    if (!planned || job.spec().exclude().isNothing()) {
      return null;
    }
    // If this node doesn't know the time zone, trust the node that scheduled the execution.
    return UnknownZones.known(() -> dueTimes.exclusion(job.spec(), entry.due()));
  }

  /// Returns the time by which any earlier call for this entry must have timed out. The entry's
  /// concurrency key must not pass to another execution before then.
  private Instant callDeadline(SlotEntry entry, Job job) {
    return Objects.requireNonNullElse(calls.lostAt(entry), begun)
        .plus(job.spec().target().timeout())
        .plus(DeliveryFence.CLOCKS_APART);
  }

  /// Decides on an entry whose turn in its queue has come. The policies were applied when it was
  /// queued, but a late entry still yields to on-time entries.
  private DispatchDecision waited(SlotEntry entry, Job job, Instant now) {
    if (entry.cause().origin().isRedeliveryOrBackfill()) {
      return overlap(entry, job, now);
    }
    if (entry.cause().origin() == Origin.TRIGGERED
        && !oneTimeOverlaps.applyTo(entry, job)
        && !(overlaps.evaluate(entry, job, now) instanceof DispatchDecision.Deliver)) {
      // While this triggered execution was queued, the job was resumed and now has an open
      // execution with an earlier due time.
      return new DispatchDecision.Wait();
    }
    if (OverlapRules.waitsInMemory(entry, job)
        && (calls.hasOtherInFlight(job.id(), entry.due())
            || !OpenExecutions.of(reader, entry.job()).regular().in(LEASED).isEmpty())
        && !calls.isInFlight(job.id(), entry.due())) {
      // Runs that were unblocked out of order can be in the queue together.
      return new DispatchDecision.Wait();
    }
    if (entry.cause().origin() == Origin.SCHEDULED
        && job.spec().schedule().recurring()
        && job.spec().policies().overlap() != Overlap.ALLOW
        && !calls.isInFlight(job.id(), entry.due())) {
      // A trigger during a pause can be in the queue with a held time, and start first.
      DispatchDecision turn = overlaps.afterLater(entry, job, now);
      if (!(turn instanceof DispatchDecision.Deliver)) {
        return turn;
      }
    }
    Duration late = Duration.between(job.spec().startOf(entry.due()), now);
    boolean behind = entry.cause().origin() == Origin.SCHEDULED && MisfireRules.isBacklog(late);
    return behind ? new DispatchDecision.CatchUp() : new DispatchDecision.Deliver();
  }

  /// Decides on a retry. One that a pause has held may have been overtaken by a trigger.
  private DispatchDecision retry(
      SlotEntry entry, Job job, @Nullable QueueTicket ticket, Instant now) {
    Instant standIn =
        job.spec().schedule().recurring()
                && job.spec().retry().stopsAtNextExecution()
                && job.spec().policies().overlap() != Policies.Overlap.ALLOW
                && reader.notes().note(entry.job(), entry.due(), ExecutionNote.RETRY_WAS_HELD)
                    != null
                && OverlapRules.yieldsToTrigger(entry, job, reader.notes())
                && !calls.isInFlight(job.id(), entry.due())
            ? PauseRules.standIn(job, entry.due(), reader)
            : null;
    if (standIn != null && job.status() != JobStatus.PAUSED) {
      // Without the pause, that trigger would have ended the retries too.
      return skip(job, entry, Outcome.CANCELLED, OverlapRules.replacedBy(standIn));
    }
    return ticket == null
            && job.spec().target() instanceof Target.Worker
            && !entry.cause().origin().isRedeliveryOrBackfill()
            && OverlapRules.waitsInMemory(entry, job)
        ? overlaps.afterLater(entry, job, now)
        : overlaps.retryAfterPause(entry, job, ticket != null, now);
  }

  /// Decides on a first attempt by applying the misfire policy and then the overlap policy.
  private DispatchDecision first(SlotEntry entry, Job job, Instant now) {
    Outcome settled = outcome(entry, job);
    if (settled != null) {
      return skip(job, entry, settled, "it already had an outcome");
    }
    // Subtract the job's offset, so that jitter doesn't count as lateness.
    Instant nominal = now.minus(job.spec().offset());
    if (MisfireRules.isBacklog(Duration.between(entry.due(), nominal))) {
      nominal = MisfireRules.judgedAt(reader.storageHold(), job, entry.due(), now);
    }
    Duration late = Duration.between(entry.due(), nominal);
    boolean scheduled = entry.cause().origin() == Origin.SCHEDULED;
    // The job advanced when a withheld call started, so the misfire policy no longer applies.
    boolean isTakenUp =
        (calls.wasWithheld(entry) && job.spec().schedule().recurring())
            || entry.cause().equals(SlotEntry.Cause.DEFERRED);
    if (scheduled && !isTakenUp && isSkippedByQueuePause(entry, job)) {
      return misfires.inPausedQueue(entry, job, nominal, now);
    }
    Misfire paused = scheduled ? job.missedAt(entry.due()) : null;
    DispatchDecision decision =
        paused != null
            ? misfires.afterPause(entry, job, paused)
            : scheduled && !isTakenUp && MisfireRules.isBacklog(late)
                ? misfires.evaluate(entry, job, nominal, outageEnd)
                : new DispatchDecision.Deliver();
    if (decision instanceof DispatchDecision.Skip skip) {
      return StoredReason.of(skip.reason()).isPause() ? untilReplacedTime(entry, job, skip) : skip;
    }
    if (scheduled
        && job.wasPausedAt(entry.due())
        && job.pausePolicy() == Misfire.FIRE_LAST
        && triggersReplaceTimes()
        && PauseRules.standIn(job, entry.due(), reader) != null
        && !wasTried(entry, job)) {
      return DispatchDecision.Skip.one(
          Outcome.MISSED,
          StoredReason.TRIGGERED_INSTEAD.text(),
          dueTimes.after(job, entry.due(), -1));
    }
    DispatchDecision overlap = overlap(entry, job, now);
    return overlap instanceof DispatchDecision.Deliver ? decision : overlap;
  }

  private boolean triggersReplaceTimes() {
    return log.has(LogFeature.PAUSES_FOLLOW_JOB);
  }

  /// Splits the times that a pause drops, so that one that a trigger replaced gets that reason.
  private DispatchDecision untilReplacedTime(SlotEntry entry, Job job, DispatchDecision.Skip skip) {
    List<Instant> times = new ArrayList<>(List.of(entry.due()));
    times.addAll(skip.others());
    times.addAll(Stream.ofNullable(skip.nextDue()).toList());
    Set<Instant> replaced =
        triggersReplaceTimes() ? PauseRules.replacedByTriggers(job, times, reader) : Set.of();
    if (replaced.isEmpty()) {
      return skip;
    }
    int index = times.indexOf(Collections.min(replaced));
    return index == 0
        ? DispatchDecision.Skip.one(
            Outcome.MISSED, StoredReason.TRIGGERED_INSTEAD.text(), times.get(1))
        : new DispatchDecision.Skip(
            times.subList(1, index), skip.outcome(), skip.reason(), times.get(index));
  }

  /// Returns whether `misfire_policy: skip` applies to a time that its queue's pause holds. In the
  /// queue, it would only be waiting, which is no misfire.
  private boolean isSkippedByQueuePause(SlotEntry entry, Job job) {
    String name = job.spec().placement().queue();
    Queue queue =
        name != null
                && job.spec().policies().misfire() == Misfire.SKIP
                && entry.due().equals(job.nextDue())
                && job.missedAt(entry.due()) == null
            ? reader.queues().queue(name)
            : null;
    return queue != null && queue.paused();
  }

  private DispatchDecision overlap(SlotEntry entry, Job job, Instant now) {
    return oneTimeOverlaps.applyTo(entry, job)
        ? oneTimeOverlaps.evaluate(entry, job, now)
        : overlaps.evaluate(entry, job, now);
  }

  /// Returns the executions among `open` that must end if the decision for `entry` is
  /// [DispatchDecision.Replace].
  public Stream<SlotEntry> replacedBy(SlotEntry entry, Job job, OpenExecutions open) {
    return oneTimeOverlaps.applyTo(entry, job)
        ? oneTimeOverlaps.replacedBy(entry, open)
        : open.regular().before(entry.due()).stream();
  }

  /// Returns the recorded outcome of an execution, or null if it has none. A due entry can already
  /// have an outcome: if an execution was cancelled before it was due, a replacement of the job can
  /// schedule the same instant again.
  private @Nullable Outcome outcome(SlotEntry entry, Job job) {
    return job.spec().schedule().recurring() ? reader.outcome(job.number(), entry.due()) : null;
  }

  /// Returns the due instant that follows an entry's execution, or null if there is none.
  public @Nullable Instant next(Job job, SlotEntry entry) {
    return job.spec().schedule().recurring() ? dueTimes.after(job, entry.due(), 0) : null;
  }

  private DispatchDecision skip(
      Job job, SlotEntry entry, Outcome outcome, @Nullable String reason) {
    return DispatchDecision.Skip.one(outcome, reason, dueTimes.after(job, entry.due(), 0));
  }
}
