package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.policy.OneTimeOverlapRules;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What becomes of occurrences that are due while an earlier one of their job is open.
///
/// One that waits has a parked entry (`FarFuture.PARKED`): it lies in no slot that is granted, so
/// that nobody starts it, before or after a change of the leader, and none is uncertain about it.
/// The end of the earlier one, when it is applied, gives it an entry at that time.
final class OverlapTransitions {
  private OverlapTransitions() {}

  static Reply defer(Command.DeferOccurrence defer, ApplyContext context) {
    SlotEntry entry = defer.entry();
    Job job = context.writer().job(entry.job());
    if (job == null
        || !OccurrenceTransitions.isUnder(defer.fence(), entry, context)
        || !context.unschedule(entry)) {
      return new Reply.Stale();
    }
    if (OneTimeOverlapTransitions.applyTo(job, context)) {
      OneTimeOverlapTransitions.defer(job, entry, context);
      return new Reply.Done(0);
    }
    Job moved = OccurrenceTransitions.advance(job, entry.due(), 0, defer.nextDue(), context);
    List<SlotEntry> earlier = earlier(entry, context);
    if (earlier.isEmpty() || (context.isSince(18) && !queues(job))) {
      // The earlier occurrence has ended, or the policy has changed, so the dispatcher decides
      // again.
      // The new entry is later than the old one, so that the two never share a key.
      Instant least = entry.at().plusMillis(1);
      Instant at = context.now().isBefore(least) ? least : context.now();
      context.move(moved, entry, at, entry.attempt());
    } else if (earlier.stream().anyMatch(SlotEntry::isParked)) {
      OccurrenceTransitions.end(moved, entry, Outcome.SKIPPED, defer.reason(), context);
    } else {
      context.park(moved, entry);
    }
    return new Reply.Done(0);
  }

  private static List<SlotEntry> earlier(SlotEntry entry, ApplyContext context) {
    return context.writer().entries(entry.job()).stream()
        .filter(each -> each.due().isBefore(entry.due()))
        .filter(each -> !each.cause().origin().isRepair())
        .toList();
  }

  /// Ends what is open before an occurrence, but for the calls that are being broken off.
  static Reply replace(Command.ReplaceOccurrences replace, ApplyContext context) {
    SlotEntry entry = replace.entry();
    Job job = context.writer().job(entry.job());
    if (job == null
        || !OccurrenceTransitions.isUnder(replace.fence(), entry, context)
        || !entry.equals(context.writer().entry(entry.job(), entry.due()))) {
      return new Reply.Stale();
    }
    boolean once = job.spec().policies().delivery() == Guarantee.AT_MOST_ONCE;
    for (SlotEntry open : replacedBy(entry, job, context)) {
      // One that the job hasn't gone on from isn't open yet: its end would be that of the schedule.
      boolean newest = open.due().equals(job.nextDue());
      if (!newest && !replace.inFlight().contains(open.due())) {
        boolean unknown = once && GrantTransitions.mayHaveStarted(open, context);
        QueueTicketTransitions.inherit(open, entry, context);
        context.unschedule(open);
        context.settle(open, unknown ? Outcome.UNKNOWN : Outcome.CANCELLED, replace.reason());
      }
    }
    return new Reply.Done(0);
  }

  private static List<SlotEntry> replacedBy(SlotEntry entry, Job job, ApplyContext context) {
    if (!OneTimeOverlapTransitions.applyTo(job, context)) {
      return earlier(entry, context);
    }
    return context.writer().entries(job.number()).stream()
        .filter(other -> OneTimeOverlapRules.replaces(job, entry, other))
        .toList();
  }

  /// An occurrence of the job has ended: the one that waits can start, if nothing else is open
  /// before it.
  static void startParked(long number, ApplyContext context) {
    Job job = context.writer().job(number);
    SlotEntry first = job == null || !queues(job) ? null : oldest(number, context);
    if (job != null && first != null && first.isParked()) {
      start(job, first, context);
    }
  }

  /// Gives an entry that waits its instant: later than any time up to now, so that it never has the
  /// key that it had before it waited. A deferral that is logged once more would hit it else, and
  /// park it again while its call is under way.
  static void start(Job job, SlotEntry parked, ApplyContext context) {
    context.unschedule(parked);
    context.move(job, parked, context.now().plusMillis(1), parked.attempt());
  }

  /// The job has other policies: what waits for an earlier occurrence starts when it wouldn't have
  /// to any more.
  static void release(Job job, ApplyContext context) {
    if (OneTimeOverlapTransitions.applyTo(job, context)) {
      OneTimeOverlapTransitions.startNext(job, context);
    } else if (!queues(job)) {
      for (SlotEntry open : context.writer().entries(job.number())) {
        if (waits(open)) {
          start(job, open, context);
        }
      }
    }
  }

  private static @Nullable SlotEntry oldest(long number, ApplyContext context) {
    return context.writer().entries(number).stream()
        .filter(each -> !each.cause().origin().isRepair())
        .findFirst()
        .orElse(null);
  }

  /// The job is paused: what waits isn't to start.
  static void skipParked(Job job, ApplyContext context) {
    if (queues(job)) {
      for (SlotEntry open : context.writer().entries(job.number())) {
        if (waits(open)) {
          context.unschedule(open);
          context.settle(open, Outcome.SKIPPED, "the job was paused while it waited");
        }
      }
    }
  }

  /// Whether an occurrence waits for an earlier one, and not because it makes up for the past.
  static boolean waits(SlotEntry entry) {
    return entry.isParked() && !entry.cause().origin().isRepair();
  }

  private static boolean queues(Job job) {
    return job.spec().policies().overlap() == Overlap.QUEUE && job.spec().schedule().recurring();
  }
}
