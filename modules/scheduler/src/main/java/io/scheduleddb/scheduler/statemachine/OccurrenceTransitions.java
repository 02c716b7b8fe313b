package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Command.Verdict;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.policy.UnknownZones;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// What the course of an occurrence does: start, attempts, end.
final class OccurrenceTransitions {
  private OccurrenceTransitions() {}

  static Reply advance(Command.AdvanceJob advance, ApplyContext context) {
    Job job = context.writer().job(advance.job());
    if (job == null) {
      return new Reply.Stale();
    }
    Job moved = advance(job, advance.due(), 0, advance.nextDue(), context);
    return moved.revision() == job.revision() ? new Reply.Stale() : new Reply.Done(0);
  }

  /// Moves a job whose newest occurrence is `due` on to the next; the job itself when it has moved
  /// on already, or isn't to.
  static Job advance(
      Job job, Instant due, int passed, @Nullable Instant next, ApplyContext context) {
    boolean current = due.equals(job.nextDue()) && job.spec().schedule().recurring();
    if (!current || job.status().isFinal() || UnknownZones.stays(due, next)) {
      return job;
    }
    // Those that got no entry count behind the last one too: a calendar may bring the job back.
    long count = job.occurrences() + (context.isSince(8) ? passed : 0);
    Job after =
        next == null
            ? job.replaced(job.spec(), null, count, context.now())
            : job.scheduled(next, passed, context.now());
    context.writer().update(job, after);
    if (next == null && mayFollow(after, context)) {
      CalendarTransitions.lookAgain(after, context);
    }
    boolean open = next != null && context.writer().entry(job.number(), next) != null;
    if (next != null && !open && job.status() != JobStatus.PAUSED) {
      context.schedule(after, next);
    }
    return after;
  }

  /// Whether another occurrence may follow what was taken for the last one of `max_occurrences`:
  /// one that was counted may have been missed meanwhile.
  private static boolean mayFollow(Job job, ApplyContext context) {
    return context.isSince(10) && job.occurrences() < job.spec().bounds().maxOccurrences();
  }

  /// Records an attempt made under the grant that holds now; what an earlier holder reports late is
  /// stale, because its successor makes the attempt again.
  static Reply attempt(Command.RecordAttempt command, ApplyContext context) {
    SlotEntry entry = command.entry();
    if (!isCurrent(command.attempt(), entry, context) || !context.unschedule(entry)) {
      return new Reply.Stale();
    }
    Job job = context.writer().job(entry.job());
    if (job == null) {
      return new Reply.Stale();
    }
    Attempt attempt = command.attempt();
    context
        .writer()
        .record(
            entry.job(), entry.due(), context.isSince(10) ? attempt : attempt.withoutRetryAfter());
    context.deliveries().ended(job.spec().target().url(), attempt);
    String pause = pauseReason(job, command, context);
    if (pause != null) {
      OverlapTransitions.skipParked(job, context);
      QueueTicketTransitions.skipWaiting(job, null, context);
    }
    switch (command.verdict()) {
      case Verdict.Retry retry when job.status() != JobStatus.CANCELLED ->
          retry(job, entry, retry, context);
      case Verdict.Retry _ -> end(job, entry, Outcome.CANCELLED, job.reason(), context);
      case Verdict.Final verdict -> end(job, entry, verdict.outcome(), verdict.reason(), context);
    }
    if (pause != null) {
      pause(entry, pause, context);
    }
    return new Reply.Done(0);
  }

  /// Why no further occurrence of a job is to start after this attempt; null when they are.
  private static @Nullable String pauseReason(
      Job job, Command.RecordAttempt command, ApplyContext context) {
    if (command.pauseJob()) {
      return "the receiver answered 410 Gone";
    }
    return command.verdict() instanceof Verdict.Final(Outcome outcome, _)
            && NoticeTransitions.isLastFailure(job, command.entry(), outcome, context)
        ? job.spec().policies().pauseAfterFailures() + " or more occurrences in a row have failed"
        : null;
  }

  private static void retry(Job job, SlotEntry entry, Verdict.Retry retry, ApplyContext context) {
    // Later than the entry before it, so that the two never share a key.
    Instant least = entry.at().plusMillis(1);
    Instant at = retry.at().isBefore(least) ? least : retry.at();
    QueueTicketTransitions.rest(entry, context);
    context.move(job, entry, at, entry.attempt() + 1);
    OneTimeOverlapTransitions.startNext(job, context);
    if (!job.spec().schedule().recurring() && job.status() == JobStatus.PENDING) {
      context.writer().update(job, job.moved(JobStatus.IN_PROGRESS, job.nextDue(), context.now()));
    }
  }

  /// Returns whether an attempt started under the slot's current grant. Since format 18 it carries
  /// the log index at its start, which is lower than the index of any later grant.
  private static boolean isCurrent(Attempt attempt, SlotEntry entry, ApplyContext context) {
    if (!context.isSince(18)) {
      return isUnder(attempt.fence(), entry, context);
    }
    Grant grant = context.writer().grant(entry.slot());
    return grant != null && grant.fence() <= attempt.fence();
  }

  /// Whether what was done under a grant still counts: the slot has that grant.
  static boolean isUnder(long fence, SlotEntry entry, ApplyContext context) {
    Grant grant = context.writer().grant(entry.slot());
    return grant != null && grant.fence() == fence;
  }

  /// Records why occurrences end without an attempt, decided under the grant that holds now: a
  /// holder that was deposed may have decided by what is no longer so, and its successor decides
  /// anew.
  static Reply skip(Command.SkipOccurrences skip, ApplyContext context) {
    SlotEntry entry = skip.entry();
    Job job = context.writer().job(entry.job());
    // Entries of earlier versions say nothing of the grant.
    boolean holds = skip.fence() == 0 || isUnder(skip.fence(), entry, context);
    if (job == null || !holds || !context.unschedule(entry)) {
      return new Reply.Stale();
    }
    // What is missed isn't counted: the one that is pending takes its place. Before format 10 that
    // held for pauses alone.
    boolean uncounted =
        skip.outcome() == Outcome.MISSED
            && (context.isSince(10) || job.missedAt(entry.due()) != null);
    int passed = uncounted ? -1 : skip.others().size();
    Job moved = advance(job, entry.due(), passed, skip.nextDue(), context);
    // One that moved on before has an entry for the first of the others: they aren't passed.
    if (moved.revision() != job.revision()) {
      skip.others()
          .forEach(due -> context.settle(job.number(), due, skip.outcome(), skip.reason()));
    } else if (uncounted && context.isSince(15) && hasGoneOnFrom(entry, job)) {
      moved = uncount(job, context);
    }
    end(moved, entry, skip.outcome(), skip.reason(), context);
    return new Reply.Done(0);
  }

  private static boolean hasGoneOnFrom(SlotEntry entry, Job job) {
    return entry.cause().origin() == SlotEntry.Origin.SCHEDULED
        && !job.status().isFinal()
        && !entry.due().equals(job.nextDue());
  }

  /// A job has gone on from an occurrence that is missed now, and has counted it. If that was to be
  /// its last, another one may follow.
  static Job uncount(Job job, ApplyContext context) {
    if (!job.spec().schedule().recurring()) {
      return job;
    }
    Job after = job.replaced(job.spec(), job.nextDue(), job.occurrences() - 1, context.now());
    context.writer().update(job, after);
    if (job.nextDue() == null) {
      CalendarTransitions.lookAgain(after, context);
    }
    return after;
  }

  /// Records how an occurrence ended, and what that means for the job. A one-time job is over with
  /// the last of its occurrences: it has several when it was replaced, or triggered, while one was
  /// open.
  static void end(
      Job job, SlotEntry entry, Outcome outcome, @Nullable String reason, ApplyContext context) {
    context.settle(entry, outcome, reason);
    if (!job.spec().schedule().recurring()) {
      endOnce(job, entry.due(), outcome, reason, context);
    } else if (!job.status().isFinal()
        && job.nextDue() == null
        && context.writer().entries(job.number()).isEmpty()) {
      context.writer().update(job, job.moved(JobStatus.COMPLETED, null, context.now()));
    } else {
      OverlapTransitions.startParked(job.number(), context);
    }
    OneTimeOverlapTransitions.startNext(job, context);
    RedeliveryTransitions.ended(entry, context);
    NoticeTransitions.ended(entry, outcome, reason, context);
  }

  private static void endOnce(
      Job job, Instant due, Outcome outcome, @Nullable String reason, ApplyContext context) {
    if (job.nextDue() != null && !due.equals(job.nextDue())) {
      return;
    }
    boolean last = context.writer().entries(job.number()).isEmpty();
    Job after = job.moved(last ? status(job, outcome) : job.status(), null, context.now());
    context.writer().update(job, last && reason != null ? after.because(reason) : after);
  }

  /// The status of a one-time job whose occurrence ended. One that was cancelled stays so, unless
  /// the attempt that was on its way succeeded.
  private static JobStatus status(Job job, Outcome outcome) {
    if (job.status() == JobStatus.CANCELLED && outcome != Outcome.COMPLETED) {
      return JobStatus.CANCELLED;
    }
    return switch (outcome) {
      case COMPLETED -> JobStatus.COMPLETED;
      case TIMEOUT -> JobStatus.TIMEOUT;
      case CANCELLED -> JobStatus.CANCELLED;
      case FAILED, SKIPPED, MISSED, UNKNOWN -> JobStatus.FAILED;
    };
  }

  /// Start no further occurrence of the job whose occurrence has just ended. One that may have been
  /// started stays.
  private static void pause(SlotEntry ended, String reason, ApplyContext context) {
    long number = ended.job();
    Job job = context.writer().job(number);
    if (job == null || job.status().isFinal() || job.status() == JobStatus.PAUSED) {
      return;
    }
    Instant next = job.nextDue();
    SlotEntry entry = next == null ? null : context.writer().entry(number, next);
    if (entry != null
        && !entry.cause().origin().isRepair()
        // One that waits for its next attempt belongs to a one-time job that was replaced.
        && (entry.attempt() == 1 || !context.isSince(14))
        && entry.at().isAfter(context.now())
        && !GrantTransitions.mayHaveStarted(entry, context)) {
      context.unschedule(entry);
    }
    Job after = job.moved(JobStatus.PAUSED, next, context.now()).because(reason).with(null);
    context.writer().update(job, after);
    OneTimeOverlapTransitions.paused(after, context);
    NoticeTransitions.paused(after, ended.due(), context);
    context.effects().add(new Inbox.Message.PausedFor(after.id(), reason));
  }
}
