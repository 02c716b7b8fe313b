package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.StorageHold;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Applies the misfire policy to executions that are overdue after an outage or a pause.
public record MisfireRules(DueTimes dueTimes) {
  /// An execution that is overdue by more than this is a misfire. The value exceeds the duration of
  /// a failover, so a failover only delays calls.
  public static final Duration GRACE = Duration.ofSeconds(10);

  public static final String OUTAGE_REASON = "it was due during an outage";

  public static boolean isBacklog(Duration late) {
    return late.compareTo(GRACE) > 0;
  }

  /// Returns whether a time that the misfire policy hasn't dropped is the one that `fire_last`
  /// keeps.
  public static boolean isLastMisfire(Job job, Instant due, Instant now) {
    return job.spec().policies().misfire() == Misfire.FIRE_LAST
        && job.spec().schedule().hasInstants()
        && isBacklog(Duration.between(job.spec().startOf(due), now));
  }

  /// Returns whether an execution exceeds `misfire_max_age`, so that no policy delivers it.
  public static boolean isTooOld(Policies policies, Duration late) {
    Duration max = policies.misfireMaxAge();
    return max != null && isBacklog(late) && late.compareTo(max) > 0;
  }

  /// Returns the time, minus the job's offset, at which the lateness of an execution is judged. A
  /// storage hold causes no misfire.
  public static Instant judgedAt(StorageHold hold, Job job, Instant due, Instant now) {
    Instant start = job.spec().startOf(due);
    return hold.judgedAt(start.isAfter(job.createdAt()) ? start : job.createdAt(), now)
        .minus(job.spec().offset());
  }

  /// Decides on the first attempt of a misfired execution.
  ///
  /// @param now the current time minus the job's offset
  /// @param outageEnd when the scheduler was last unable to start any call
  DispatchDecision evaluate(SlotEntry entry, Job job, Instant now, Instant outageEnd) {
    boolean recurring = job.spec().schedule().recurring();
    if (recurring && !entry.due().equals(job.nextDue())) {
      // The job has already advanced past this execution, so it isn't a misfire: it had started
      // before the outage, or it was waiting for an earlier execution.
      return new DispatchDecision.Deliver();
    }
    if (isTooOld(job.spec().policies(), Duration.between(entry.due(), now))) {
      return tooOld(entry, job, now);
    }
    if (job.spec().exclude().policy() == JobExclusions.Policy.PREVIOUS_DAY
        && isBacklog(Duration.between(job.spec().startOf(entry.due()), entry.at()))) {
      return recurring(entry, job, now, "it had already passed when it was scheduled");
    }
    if (job.wasPausedAt(entry.due())) {
      // The times after a pause are dropped only if they are misfires themselves.
      Instant end = Objects.requireNonNull(job.pause()).until();
      boolean skipsPause = job.spec().policies().misfire() == Misfire.SKIP && end.isBefore(now);
      return recurring
          ? recurring(entry, job, skipsPause ? end : now, pauseReason(job).text())
          : once(job, "it was due while the job was paused");
    }
    // A scheduled time that had passed when the user set it isn't late because of the scheduler.
    Instant planned = job.spec().startOf(entry.due());
    boolean overload =
        planned.isAfter(outageEnd)
            && !isBacklog(Duration.between(planned, recurring ? job.createdAt() : entry.at()));
    return recurring
        ? recurring(entry, job, now, overload ? StoredReason.OVERLOAD.text() : OUTAGE_REASON)
        : once(
            job, overload ? StoredReason.OVERLOAD.text() : "later than the misfire policy allows");
  }

  /// Decides on a time under `misfire_policy: skip` whose queue is paused.
  ///
  /// @param nominal `now` minus the job's offset
  DispatchDecision inPausedQueue(SlotEntry entry, Job job, Instant nominal, Instant now) {
    return isBacklog(Duration.between(entry.due(), nominal))
        ? missed(entry, job, Misfire.SKIP, nominal, "its queue was paused")
        : new DispatchDecision.Later(now.plusSeconds(1));
  }

  /// Returns the reason of the times that the policy of a recurring job's pause drops. Only those
  /// that no user has asked to drop are reported.
  public static StoredReason pauseReason(Job job) {
    Pause pause = job.pause();
    return pause != null && pause.followsJob() && job.pausePolicy() != Misfire.SKIP
        ? StoredReason.SUPERSEDED_IN_PAUSE
        : StoredReason.DUE_DURING_PAUSE;
  }

  public static String tooOldReason(Job job) {
    return "older than misfire_max_age " + job.spec().policies().misfireMaxAge();
  }

  /// Decides on the first execution that was due during a pause with a policy of its own.
  ///
  /// @param misfire the policy that the user chose for the executions of this pause
  public DispatchDecision afterPause(SlotEntry entry, Job job, Misfire misfire) {
    return misfire == Misfire.FIRE_ALL || !isNextScheduled(entry, job)
        ? new DispatchDecision.CatchUp()
        : missed(
            entry,
            job,
            misfire,
            Objects.requireNonNull(job.pause()).until(),
            StoredReason.DUE_DURING_PAUSE.text());
  }

  /// A trigger during a failover becomes the next execution of a one-time job, but leaves the
  /// scheduled one open.
  private static boolean isNextScheduled(SlotEntry entry, Job job) {
    Schedule schedule = job.spec().schedule();
    boolean isOnlyOne =
        schedule instanceof Schedule.Once once
            ? once.due().equals(entry.due())
            : !schedule.recurring();
    return entry.due().equals(job.nextDue())
        || (isOnlyOne && entry.cause().equals(SlotEntry.Cause.SCHEDULE));
  }

  /// Records all executions that exceed `misfire_max_age` as missed, in one decision. The misfire
  /// policy is applied to the remaining ones later.
  private DispatchDecision tooOld(SlotEntry entry, Job job, Instant now) {
    Policies policies = job.spec().policies();
    String reason = tooOldReason(job);
    DueTimes.Span span = dueTimes.span(job.spec(), entry.due(), now);
    List<Instant> old =
        span.dues().stream()
            .takeWhile(due -> isTooOld(policies, Duration.between(due, now)))
            .toList();
    Instant next = old.size() < span.dues().size() ? span.dues().get(old.size()) : span.next();
    return new DispatchDecision.Skip(old.subList(1, old.size()), Outcome.MISSED, reason, next);
  }

  private static DispatchDecision once(Job job, String reason) {
    return job.spec().policies().misfire() == Misfire.SKIP
        ? DispatchDecision.Skip.one(Outcome.MISSED, reason, null)
        : new DispatchDecision.CatchUp();
  }

  private DispatchDecision recurring(SlotEntry entry, Job job, Instant now, String reason) {
    Misfire policy = job.spec().policies().misfire();
    return policy == Misfire.FIRE_ALL
        ? new DispatchDecision.CatchUp()
        : missed(entry, job, policy, now, reason);
  }

  /// Drops the executions up to `until`: all of them, or all but the last. It ignores
  /// `max_occurrences`, because missed executions don't count.
  private DispatchDecision missed(
      SlotEntry entry, Job job, Misfire policy, Instant until, String reason) {
    DueTimes.Span span = dueTimes.span(job.spec(), entry.due(), until);
    List<Instant> others = span.dues().subList(1, span.dues().size());
    if (policy == Misfire.SKIP) {
      return new DispatchDecision.Skip(others, Outcome.MISSED, reason, span.next());
    }
    return others.isEmpty()
        ? new DispatchDecision.CatchUp()
        : new DispatchDecision.Skip(
            others.subList(0, others.size() - 1), Outcome.MISSED, reason, others.getLast());
  }

  /// The overdue executions of a job whose schedule is about to be replaced.
  ///
  /// @param due the instants to deliver
  /// @param missed the instants that the misfire policy drops
  public record Overdue(List<Instant> due, List<Instant> missed) {
    public static final Overdue NOTHING = new Overdue(List.of(), List.of());
  }

  /// Returns the executions that a recurring job must catch up on before its schedule is replaced,
  /// by the rules of [#afterPause] and [#evaluate]. Returns null if they don't fit into one log
  /// entry.
  public @Nullable Overdue overdue(Job job, Instant now, StorageHold hold) {
    Instant newest = job.nextDue();
    boolean running = !job.status().isFinal() && job.status() != JobStatus.PAUSED;
    if (!running || newest == null || newest.isAfter(now) || !job.spec().schedule().recurring()) {
      return Overdue.NOTHING;
    }
    List<Instant> all = dueTimes.span(job.spec(), newest, now).dues();
    if (all.size() == DueTimes.MAX_AT_ONCE) {
      return null;
    }
    // The pause's policy applies to the instants within it, and the job's policies to later ones.
    Misfire paused = job.missedAt(newest);
    int inPause = (int) all.stream().filter(due -> job.missedAt(due) != null).count();
    List<Instant> later = all.subList(inPause, all.size());
    int droppedInPause = paused == null ? 0 : dropped(paused, inPause);
    int droppedLater = dropped(job.spec().policies(), later, judgedAt(hold, job, newest, now));

    List<Instant> due = new ArrayList<>(all.subList(droppedInPause, inPause));
    List<Instant> missed = new ArrayList<>(all.subList(0, droppedInPause));
    // If the instants within the pause use up max_occurrences, the job has no later ones.
    boolean endsInPause = !due.isEmpty() && left(job, due.size() + 1) <= due.size();
    if (!endsInPause) {
      missed.addAll(later.subList(0, droppedLater));
      due.addAll(later.subList(droppedLater, later.size()));
    }
    return new Overdue(due.subList(0, left(job, due.size())), missed);
  }

  /// Returns how many of `wanted` executions `max_occurrences` allows, including the pending one.
  private static int left(Job job, int wanted) {
    long max = job.spec().bounds().maxOccurrences();
    return max == 0 ? wanted : Math.clamp(max - job.executions() + 1, 0, wanted);
  }

  /// If deliveries are behind, returns the due instants up to `now` that the job hasn't advanced to
  /// yet. Returns only as many as fit into one log entry.
  public List<Instant> passed(Job job, Instant now) {
    Overdue overdue = overdue(job, now, StorageHold.NONE);
    Instant newest = Objects.requireNonNullElse(job.nextDue(), now);
    return overdue == null
        ? dueTimes.passed(job, now)
        : Stream.concat(overdue.missed.stream(), overdue.due.stream())
            .filter(due -> due.isAfter(newest))
            .sorted()
            .toList();
  }

  /// Returns how many of `overdue` executions the policy drops.
  private static int dropped(Misfire misfire, int overdue) {
    return switch (misfire) {
      case SKIP -> overdue;
      case FIRE_LAST -> overdue - 1;
      case FIRE_ALL -> 0;
    };
  }

  /// Returns how many of the instants in `all` the policies drop, starting with the oldest. As in
  /// [#evaluate], `misfire_max_age` applies first, and the misfire policy applies only if the
  /// oldest remaining instant is a misfire. Neither applies to an instant after `now`, whose start
  /// is still delayed by jitter.
  private static int dropped(Policies policies, List<Instant> all, Instant now) {
    int old =
        (int) all.stream().filter(due -> isTooOld(policies, Duration.between(due, now))).count();
    int started = (int) all.stream().filter(due -> !due.isAfter(now)).count();
    return old < started && isBacklog(Duration.between(all.get(old), now))
        ? old + dropped(policies.misfire(), started - old)
        : old;
  }
}
