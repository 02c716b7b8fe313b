package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.job.Declarations;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.MisfireRules;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Recognizes declarations that have nothing left to run. They are stored as finished, because a
/// rejection would block a deployment, and an execution could repeat one that was purged.
record EndedDeclarations(DueTimes dueTimes, JobStore.Reader reader, Duration retention) {
  /// Returns whether a new or changed schedule has ended. That of a job that still runs never has.
  boolean hasEnded(JobDraft draft, JobSpec spec, @Nullable Job stored, Instant now) {
    if (stored != null
        && (spec.isDueAs(stored.spec()) || !Declarations.canStayEnded(stored, spec))) {
      return false;
    }
    return switch (spec.schedule()) {
      case Schedule.Once once ->
          stored == null
              ? isNewJobPast(draft, spec, once.due(), now)
              : (stored.isDeclarationMarker() && isPast(spec, once.due(), now))
                  || wasPostponedFrom(once.due(), stored);
      case Schedule.After after ->
          draft.isDeclaration()
              && after.predecessors().stream()
                  .map(name -> reader.job(spec.id().sibling(name)))
                  .allMatch(Declarations::wasCreatedEnded);
      case Schedule.Manual _ -> false;
      case Schedule.Cron _,
          Schedule.Every _,
          Schedule.EveryPeriod _,
          Schedule.FixedDelay _,
          Schedule.Recurrence _ ->
          draft.isDeclaration() && (isUsedUp(spec, stored) || hasRunOut(draft, spec, now));
    };
  }

  /// Any `PUT` can be a repetition, but one with `misfire_max_age` states how old its time may be.
  private boolean isNewJobPast(JobDraft draft, JobSpec spec, Instant due, Instant now) {
    return draft.isDeclaration()
        ? isPast(spec, due, now)
        : draft.get(JobSchema.MISFIRE_MAX_AGE) == null && due.isBefore(now.minus(retention));
  }

  /// Returns whether a declared job has finished at a later time than its file still states.
  private static boolean wasPostponedFrom(Instant due, Job stored) {
    return Declarations.needsMarker(stored)
        && stored.spec().schedule() instanceof Schedule.Once ran
        && due.isBefore(ran.due())
        && due.isBefore(stored.updatedAt());
  }

  /// Returns whether a one-time job may have run and been purged, or is too late by its own policy.
  private boolean isPast(JobSpec spec, Instant due, Instant now) {
    Duration late = Duration.between(due, now);
    Instant purgedThrough = reader.earlyPurge().purgedThrough(spec.id());
    return late.compareTo(retention) > 0
        || (purgedThrough != null && !due.isAfter(purgedThrough))
        || MisfireRules.isTooOld(spec.policies(), late)
        || (MisfireRules.isBacklog(late) && spec.policies().misfire() == Policies.Misfire.SKIP);
  }

  private static boolean isUsedUp(JobSpec spec, @Nullable Job stored) {
    long limit = spec.bounds().maxOccurrences();
    return stored != null
        && limit > 0
        && limit == stored.spec().bounds().maxOccurrences()
        && stored.executions() >= limit;
  }

  /// Returns whether a schedule has no time left. One that can never have had any is a mistake.
  private boolean hasRunOut(JobDraft draft, JobSpec spec, Instant now) {
    Instant start = spec.bounds().start();
    Instant last = spec.bounds().last();
    if (start != null && (start.isAfter(now) || (last != null && last.isBefore(start)))) {
      return false;
    }
    if (last != null && last.isBefore(now)) {
      return true;
    }
    if (spec.schedule() instanceof Schedule.FixedDelay
        || ScheduleParser.firstRun(draft) != null
        || dueTimes.next(spec, now) != null) {
      return false;
    }
    // An anchor defaults to the current time, which hides the times of an earlier deployment.
    boolean hasAnchor = JobSchema.ANCHOR.of(spec) != null;
    boolean hasEnd =
        last != null
            || (spec.schedule() instanceof Schedule.Recurrence rule
                && rule.rule().contains("UNTIL="));
    return (hasAnchor && hasEnd) || dueTimes.next(spec.withEdit(null), Instant.EPOCH) != null;
  }
}
