package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.JobLocks;
import java.time.Duration;
import java.time.Instant;

/// What becomes of an occurrence that is due while an earlier one of its job is open, that is, has
/// an entry: started or not, or waiting for its next attempt.
///
/// # What makes up for the past
///
/// Occurrences that were backfilled or are redelivered wait for everything of their job that is
/// due, and for each other, the oldest first, unless overlapping is allowed. The schedule doesn't
/// look at them: none of its occurrences is lost because of one.
///
/// # Retries over hours
///
/// Under a patient policy ([RetryPolicy#isPatient]) an occurrence that waits for one of its later
/// attempts is in nobody's way: it ends when another one is due, be it of the schedule or
/// triggered.
///
/// # What an outage left behind
///
/// Such occurrences are all due at once. Under `fire_all` none of them is skipped, queued or
/// replaced because of another: each waits for the one before it. For `replace` an occurrence
/// counts as left behind when the misfire policy says so, because a call that hangs over a failover
/// is to be replaced; for the others as soon as it is clear that we are late, and not the call
/// before it. What fell into a pause and is to be delivered waits in the same way.
public final class OverlapRules {
  public static final String STILL_OPEN = "an earlier occurrence was still open";

  /// An occurrence that is judged later than this wasn't held up by the one before it, but by us.
  private static final Duration PUNCTUAL = Duration.ofSeconds(1);

  private final JobStore.Reader reader;
  private final DueTimes dues;
  private final JobLocks holds;

  OverlapRules(JobStore.Reader reader, DueTimes dues, JobLocks holds) {
    this.reader = reader;
    this.dues = dues;
    this.holds = holds;
  }

  /// Of a first attempt that is due at `now` at the latest.
  DispatchDecision judge(SlotEntry entry, Job job, Instant now) {
    Policies policies = job.spec().policies();
    Overlap wanted = entry.cause().requestedOverlap();
    Overlap overlap = entry.cause().overlapOr(policies.overlap());
    boolean once = !job.spec().schedule().recurring() && wanted == null;
    if (once || overlap == Overlap.ALLOW) {
      return new DispatchDecision.Deliver();
    }
    if (entry.cause().origin().isRepair()) {
      return reader.hasPrecedence(job.number(), entry.due(), now)
          ? new DispatchDecision.Wait()
          : new DispatchDecision.Deliver();
    }
    // By a clock that lags behind by the job's offset nothing is late because of its jitter.
    Instant nominal = now.minus(job.spec().offset());
    return overlapping(entry, job, overlap, Duration.between(entry.due(), nominal), now);
  }

  private DispatchDecision overlapping(
      SlotEntry entry, Job job, Overlap overlap, Duration late, Instant now) {
    if (!reader.hasOpenOccurrenceBefore(job.number(), entry.due())) {
      return new DispatchDecision.Deliver();
    }
    if (job.spec().retry().isPatient() && areResting(entry, job, now)) {
      return new DispatchDecision.Replace(replacedBy(entry.due()));
    }
    // What a user wants to queue needs no place in the log: it doesn't hold up the schedule.
    boolean waits = overlap == Overlap.QUEUE && entry.cause().requestedOverlap() != null;
    boolean all = job.spec().policies().misfire() == Misfire.FIRE_ALL;
    boolean paused =
        entry.cause().origin() == Origin.SCHEDULED && job.missedAt(entry.due()) != null;
    if (waits || paused || (all && isBehind(overlap, late))) {
      return new DispatchDecision.Wait();
    }
    return switch (overlap) {
      case SKIP ->
          DispatchDecision.Skip.one(
              Outcome.SKIPPED,
              "an earlier occurrence " + whatItDid(entry, job),
              dues.after(job, entry.due(), 0));
      case QUEUE ->
          new DispatchDecision.Defer(
              "an earlier occurrence was still waiting", dues.after(job, entry.due(), 0));
      case REPLACE -> new DispatchDecision.Replace(replacedBy(entry.due()));
      case ALLOW -> new DispatchDecision.Deliver();
    };
  }

  /// Whether all that is open before an occurrence only waits for one more attempt of many, hours
  /// later perhaps. Of the first few, which follow at once, it counts as under way.
  private boolean areResting(SlotEntry entry, Job job, Instant now) {
    return reader.entries(entry.job()).stream()
        .filter(open -> open.due().isBefore(entry.due()))
        .filter(open -> !open.cause().origin().isRepair())
        .allMatch(open -> isResting(open, now) && !holds.isInFlight(job.id(), open.due()));
  }

  private static boolean isResting(SlotEntry open, Instant now) {
    boolean soon = open.isInLine() || !open.at().isAfter(now.plus(MisfireRules.GRACE));
    return !open.isFirst() && !open.isParked() && (isLate(open) || !soon);
  }

  /// Whether the attempts that follow each other at once are used up.
  private static boolean isLate(SlotEntry entry) {
    return entry.attempt() - entry.cause().before() > RetryPolicy.DEFAULT.maxAttempts();
  }

  private String whatItDid(SlotEntry entry, Job job) {
    return reader.entries(job.number()).stream()
        .filter(open -> open.isInLine() && open.due().isBefore(entry.due()))
        .findFirst()
        .map(open ->
            reader.queues().standing(job.spec().placement(), open.job(), open.due()).ticket())
        .map(ticket -> "still waited for " + ticket.reason())
        .orElse("was still open");
  }

  private static boolean isBehind(Overlap policy, Duration late) {
    return policy == Overlap.REPLACE
        ? MisfireRules.isLeftBehind(late)
        : late.compareTo(PUNCTUAL) > 0;
  }

  /// Whether the job's newest occurrence is due and takes the place of an earlier one, which then
  /// makes no attempt any more.
  static boolean isReplaced(SlotEntry entry, Job job, Instant now) {
    Instant newest = job.nextDue();
    Instant nominal = now.minus(job.spec().offset());
    Overlap overlap = job.spec().policies().overlap();
    boolean keepsRetrying =
        overlap == Overlap.ALLOW
            || (overlap == Overlap.QUEUE && !job.spec().schedule().recurring());
    boolean rests = job.spec().retry().isPatient() && !keepsRetrying && isLate(entry);
    return !entry.cause().origin().isRepair()
        && (overlap == Overlap.REPLACE || rests)
        && job.status() != JobStatus.PAUSED
        && newest != null
        && entry.due().isBefore(newest)
        && job.missedAt(newest) == null
        && !newest.isAfter(nominal)
        && (rests || !MisfireRules.isLeftBehind(Duration.between(newest, nominal)));
  }

  static String replacedBy(Instant due) {
    return "replaced by the occurrence of " + due;
  }
}
