package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.policy.PauseRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Applies a pause's misfire policy to the scheduled executions that it holds: those that were
/// waiting when it began, the runs of a dependent job, and the times of a replaced schedule. The
/// job's further times have no entries, and the dispatcher decides on them after the resume.
final class HeldTimes {
  private HeldTimes() {}

  /// Returns the pause that a job has after a request. Without a policy of its own, a new pause
  /// follows the job, and a repeated one keeps its policy.
  static @Nullable Pause pause(Job job, @Nullable Pause requested, ReadContext context) {
    if ((requested != null && requested.misfire() != null) || !context.pausesFollowJobs()) {
      return requested;
    }
    Instant until = requested == null ? Pause.OPEN : requested.until();
    if (job.status() != JobStatus.PAUSED) {
      return Pause.followingJob(until);
    }
    Pause current = job.pause();
    return current == null ? requested : current.until(until);
  }

  /// Returns whether a recurring job's pause holds its times, instead of dropping them at once.
  static boolean areKept(Job job, ReadContext context) {
    return job.spec().schedule().recurring()
        && job.pausePolicy() != Misfire.SKIP
        && context.pausesFollowJobs();
  }

  /// Drops the executions that the policy doesn't deliver, and returns whether any remain.
  ///
  /// @param ended the job's pause after the resume
  static boolean applyPolicy(Job job, Pause ended, ApplyContext context) {
    List<SlotEntry> held = of(job, context);
    Map<SlotEntry, String> dropped = dropped(job, held, ended, context);
    boolean skips = job.with(ended).pausePolicy() == Misfire.SKIP;
    dropped.forEach((entry, reason) -> {
      if (skips) {
        context.executions().drop(entry, Outcome.SKIPPED, reason);
      } else {
        WaitingTimes.miss(entry, reason, context);
      }
    });
    return dropped.size() < held.size();
  }

  /// Returns the held executions to which a resume applies its policy, oldest first.
  static List<SlotEntry> of(Job job, ReadContext context) {
    Pause pause = job.pause();
    return job.spec().schedule().recurring()
            && ((pause != null && pause.followsJob()) || areKept(job, context))
        ? context.open(job.number()).in(HELD).stream()
            .filter(entry -> WaitingTimes.isReplaceable(job, entry, context))
            .toList()
        : List.of();
  }

  /// Returns the reason for each of the `held` executions that the policy drops.
  static Map<SlotEntry, String> dropped(
      Job job, List<SlotEntry> held, Pause ended, ReadContext context) {
    Instant next = job.nextDue();
    boolean hasNewer =
        next != null && !next.isAfter(ended.until()) && context.entry(job, next) == null;
    Misfire policy = job.with(ended).pausePolicy();
    Function<Instant, String> superseded =
        reasons(
            job.with(ended),
            Stream.concat(held.stream().map(SlotEntry::due), Stream.ofNullable(next)).toList(),
            context);
    Map<SlotEntry, String> reasons = new LinkedHashMap<>();
    for (SlotEntry entry : held) {
      Duration late = Duration.between(job.spec().startOf(entry.due()), context.now());
      if (policy == Misfire.SKIP) {
        reasons.put(entry, StoredReason.PAUSED_WHILE_WAITING.text());
      } else if (policy == Misfire.FIRE_LAST && (hasNewer || !entry.equals(held.getLast()))) {
        reasons.put(entry, superseded.apply(entry.due()));
      } else if (ended.followsJob() && MisfireRules.isTooOld(job.spec().policies(), late)) {
        reasons.put(entry, MisfireRules.tooOldReason(job));
      }
    }
    return reasons;
  }

  /// Returns the times of a paused job that stay held although its schedule is replaced.
  static List<Instant> outlasting(Job job, JobCommand.ReplaceJob replace, ReadContext context) {
    Instant next = job.nextDue();
    if (job.status() != JobStatus.PAUSED || next == null || !areKept(job, context)) {
      return List.of();
    }
    return Stream.concat(Stream.of(next), replace.due().stream())
        .distinct()
        .filter(due -> isUnrecorded(job, due, replace, context) && !replace.missed().contains(due))
        .toList();
  }

  /// Holds the [#outlasting] times of `job`, which has its old schedule, and records the others.
  static void replaced(
      Job job, Job after, List<Instant> held, JobCommand.ReplaceJob replace, ApplyContext context) {
    Function<Instant, String> reasons =
        reasons(job, Stream.concat(replace.missed().stream(), held.stream()).toList(), context);
    replace.missed().stream()
        .filter(due -> isUnrecorded(job, due, replace, context))
        .forEach(due ->
            context.executions().pass(job.number(), due, Outcome.MISSED, reasons.apply(due)));
    held.forEach(due -> context.executions().open(after, due, Cause.SCHEDULE, HELD));
  }

  /// Returns the reason for dropping each of a job's held `times`.
  private static Function<Instant, String> reasons(
      Job job, List<Instant> times, ReadContext context) {
    Set<Instant> replaced = PauseRules.replacedByTriggers(job, times, context.store());
    StoredReason otherwise = MisfireRules.pauseReason(job);
    return due -> (replaced.contains(due) ? StoredReason.TRIGGERED_INSTEAD : otherwise).text();
  }

  /// The proposer may have read the job long ago, or under another schedule.
  private static boolean isUnrecorded(
      Job job, Instant due, JobCommand.ReplaceJob replace, ReadContext context) {
    Instant next = job.nextDue();
    return next != null
        && (due.equals(next)
            || (due.isAfter(next) && !(job.spec().schedule() instanceof Schedule.FixedDelay)))
        && !due.isAfter(replace.from())
        && context.entry(job, due) == null
        && !context.hasOutcome(job, due);
  }
}
