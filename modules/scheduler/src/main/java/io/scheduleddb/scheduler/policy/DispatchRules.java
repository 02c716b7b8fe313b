package io.scheduleddb.scheduler.policy;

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
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.AppliedLog;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.coordination.JobLocks;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides what to do with an entry that is due: deliver it, or record why not.
public final class DispatchRules {
  private final JobStore.Reader reader;
  private final DueTimes dues;
  private final MisfireRules misfires;
  private final OverlapRules overlaps;
  private final OneTimeOverlapRules oneTimeOverlaps;
  private final Map<SlotEntry, Instant> lost = new HashMap<>();
  private final Set<SlotEntry> withheld = new HashSet<>();
  private Instant since = Instant.MAX;
  private Instant begun = Instant.EPOCH;

  public DispatchRules(JobStore.Reader reader, DueTimes dues, JobLocks holds, AppliedLog log) {
    this.reader = reader;
    this.dues = dues;
    this.misfires = new MisfireRules(dues);
    this.overlaps = new OverlapRules(reader, dues, holds);
    this.oneTimeOverlaps = new OneTimeOverlapRules(reader, holds, log);
  }

  /// A new epoch: no earlier leader knows a job that was created after `since`, so none has started
  /// it, although it may have been due before the slot was granted anew.
  public void lead(Instant since) {
    this.since = since;
    lost.clear();
    withheld.clear();
  }

  /// Another node was to deliver an entry, and isn't heard of any more at `now`.
  public void lost(SlotEntry entry, Instant now) {
    lost.put(entry, now);
  }

  /// A call wasn't made after all. The job moves on to its next occurrence all the same, so this
  /// one can't be missed any more.
  public void withheld(SlotEntry entry) {
    withheld.add(entry);
  }

  /// The log has settled an entry.
  public void settled(SlotEntry entry) {
    lost.remove(entry);
    withheld.remove(entry);
  }

  /// From `now` on calls are made in this epoch; whatever an earlier leader started was started
  /// before.
  public void begin(Instant now) {
    this.begun = now;
  }

  private boolean isUncertain(SlotEntry entry, Job job, Grant grant) {
    return lost.containsKey(entry)
        || (grant.leavesUncertain(entry) && !job.createdAt().isAfter(since));
  }

  /// @param ticket the place of the occurrence in line; null when it has none
  public DispatchDecision judge(
      SlotEntry entry, Job job, Grant grant, @Nullable QueueTicket ticket, Instant now) {
    DispatchDecision decision = decide(entry, job, grant, ticket, now);
    if (oneTimeOverlaps.applyTo(job)) {
      decision = oneTimeOverlaps.withoutOverlap(decision, entry, job, now);
    }
    return decision instanceof DispatchDecision.CatchUp
        ? new DispatchDecision.CatchUp(ticket != null || isLeftBehind(entry, job))
        : decision;
  }

  /// Whether something else than a burst made an occurrence late: it became due before this epoch
  /// made calls, and longer before than a failover takes; or it fell into a pause, or is made up
  /// for.
  private boolean isLeftBehind(SlotEntry entry, Job job) {
    return entry.at().isBefore(begun.minus(MisfireRules.GRACE))
        || entry.cause().origin().isRepair()
        || job.missedAt(entry.due()) != null;
  }

  private DispatchDecision decide(
      SlotEntry entry, Job job, Grant grant, @Nullable QueueTicket ticket, Instant now) {
    boolean isUp = ticket != null && ticket.stage() == QueueTicket.Stage.UP;
    boolean uncertain = isUncertain(entry, job, grant);
    // One that calls nobody can be done once more, whatever became of it.
    if (uncertain && (job.spec().target().isCalled() || mayBeCalledTwice(job))) {
      boolean hasKey = isUp && job.spec().placement().key() != null;
      Instant over = hasKey ? callIsOver(entry, job) : now;
      if (now.isBefore(over)) {
        return new DispatchDecision.Later(over);
      }
      if (job.spec().policies().delivery() == Guarantee.AT_MOST_ONCE) {
        return skip(job, entry, Outcome.UNKNOWN, "the node that was to deliver it stopped");
      }
      if (job.status() == JobStatus.CANCELLED) {
        return skip(job, entry, Outcome.UNKNOWN, "cancelled while an attempt was on its way");
      }
    }
    if (job.status() == JobStatus.CANCELLED) {
      return skip(job, entry, Outcome.CANCELLED, job.reason());
    }
    if (job.nextDue() != null && OverlapRules.isReplaced(entry, job, now)) {
      return skip(job, entry, Outcome.CANCELLED, OverlapRules.replacedBy(job.nextDue()));
    }
    // One that lined up once more has another instant, but may have been delivered before.
    boolean tried = uncertain || (ticket != null && ticket.tried());
    String exclusion = tried ? null : exclusion(entry, job);
    if (exclusion != null) {
      return skip(job, entry, Outcome.SKIPPED, exclusion + " excludes it since it was planned");
    }
    if (isUp && entry.isFirst()) {
      return waited(entry, job, now);
    }
    DispatchDecision intent =
        entry.isFirst() ? first(entry, job, now) : new DispatchDecision.Deliver();
    if (uncertain
        && entry.cause().origin() == Origin.TRIGGERED
        && intent instanceof DispatchDecision.Skip(_, var outcome, _, _)
        && outcome == Outcome.SKIPPED) {
      // Its receiver may have been called, before an earlier one went on after a pause.
      return oneTimeOverlaps.applyTo(job)
          ? new DispatchDecision.Defer(OverlapRules.STILL_OPEN, null)
          : new DispatchDecision.Wait();
    }
    boolean behind =
        MisfireRules.isLeftBehind(Duration.between(entry.at(), now))
            || (entry.isFirst() && entry.cause().origin().isRepair());
    return intent instanceof DispatchDecision.Deliver && behind
        ? new DispatchDecision.CatchUp()
        : intent;
  }

  /// Whether a job that calls nobody has to give up an uncertain occurrence all the same. It may
  /// have had a URL before, and may get one again while the occurrence waits in the log, where
  /// nothing says that it is uncertain.
  private static boolean mayBeCalledTwice(Job job) {
    Policies policies = job.spec().policies();
    return policies.delivery() == Guarantee.AT_MOST_ONCE
        && (job.spec().placement().waits() || policies.overlap() == Policies.Overlap.QUEUE);
  }

  /// What excludes an occurrence that was planned: a calendar has changed, and the job hasn't
  /// followed it in time.
  private @Nullable String exclusion(SlotEntry entry, Job job) {
    boolean planned = entry.isFirst() && entry.cause().origin() == Origin.SCHEDULED;
    if (!planned || job.spec().exclude().isNothing()) {
      return null;
    }
    // What can't be told here was right where it was planned.
    return UnknownZones.known(() -> dues.exclusion(job.spec(), entry.due()));
  }

  /// Others with its key mustn't start beside a call that an earlier holder has made, so that call
  /// has to have ended first: at its timeout.
  private Instant callIsOver(SlotEntry entry, Job job) {
    return lost.getOrDefault(entry, begun)
        .plus(job.spec().target().timeout())
        .plus(DeliveryFence.CLOCKS_APART);
  }

  /// Policies were asked when it lined up. What is late goes behind what is on time.
  private DispatchDecision waited(SlotEntry entry, Job job, Instant now) {
    if (entry.cause().origin().isRepair()) {
      return overlap(entry, job, now);
    }
    if (entry.cause().origin() == Origin.TRIGGERED
        && !oneTimeOverlaps.applyTo(job)
        && !(overlaps.judge(entry, job, now) instanceof DispatchDecision.Deliver)) {
      // An earlier one has come since, at the end of a pause.
      return new DispatchDecision.Wait();
    }
    Duration late = Duration.between(job.spec().startOf(entry.due()), now);
    boolean behind = entry.cause().origin() == Origin.SCHEDULED && MisfireRules.isLeftBehind(late);
    return behind ? new DispatchDecision.CatchUp() : new DispatchDecision.Deliver();
  }

  /// An occurrence that isn't dropped may still have to wait for an earlier one, or make way.
  private DispatchDecision first(SlotEntry entry, Job job, Instant now) {
    Outcome settled = outcome(entry, job);
    if (settled != null) {
      return skip(job, entry, settled, "it had its outcome already");
    }
    // By a clock that lags behind by the job's offset nothing is late because of its jitter.
    Instant nominal = now.minus(job.spec().offset());
    Duration late = Duration.between(entry.due(), nominal);
    boolean scheduled = entry.cause().origin() == Origin.SCHEDULED;
    boolean isTakenUp =
        (withheld.contains(entry) && job.spec().schedule().recurring())
            || entry.cause().equals(SlotEntry.Cause.DEFERRED);
    Misfire paused = scheduled ? job.missedAt(entry.due()) : null;
    DispatchDecision intent =
        paused != null
            ? misfires.afterPause(entry, job, paused)
            : scheduled && !isTakenUp && MisfireRules.isLeftBehind(late)
                ? misfires.judge(entry, job, nominal)
                : new DispatchDecision.Deliver();
    if (intent instanceof DispatchDecision.Skip) {
      return intent;
    }
    DispatchDecision overlap = overlap(entry, job, now);
    return overlap instanceof DispatchDecision.Deliver ? intent : overlap;
  }

  private DispatchDecision overlap(SlotEntry entry, Job job, Instant now) {
    return oneTimeOverlaps.applyTo(job)
        ? oneTimeOverlaps.judge(entry, job, now)
        : overlaps.judge(entry, job, now);
  }

  /// Returns the open occurrences that end after the decision [DispatchDecision.Replace].
  public List<SlotEntry> replacedBy(SlotEntry entry, Job job) {
    if (oneTimeOverlaps.applyTo(job)) {
      return oneTimeOverlaps.replacedBy(entry);
    }
    return reader.entries(entry.job()).stream()
        .filter(each -> each.due().isBefore(entry.due()))
        .filter(each -> !each.cause().origin().isRepair())
        .toList();
  }

  /// An occurrence that was cancelled before it was due has its outcome, and a job that was
  /// replaced afterwards may come to the same instant.
  private @Nullable Outcome outcome(SlotEntry entry, Job job) {
    return job.spec().schedule().recurring() ? reader.outcome(job.number(), entry.due()) : null;
  }

  /// Where the job of an entry goes on.
  public @Nullable Instant next(Job job, SlotEntry entry) {
    return job.spec().schedule().recurring() ? dues.after(job, entry.due(), 0) : null;
  }

  private DispatchDecision skip(
      Job job, SlotEntry entry, Outcome outcome, @Nullable String reason) {
    return DispatchDecision.Skip.one(outcome, reason, dues.after(job, entry.due(), 0));
  }
}
