package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.service.PauseService;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.policy.PauseRules;
import io.scheduleddb.scheduler.policy.UnknownZones;
import io.scheduleddb.scheduler.search.DueSource;
import io.scheduleddb.scheduler.statemachine.CommandChecks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Counts the scheduled times that a pause holds, by whether they run.
record PauseForecaster(JobStore.Reader reader, DueTimes dueTimes, CommandChecks checks) {

  /// Returns how many of these executions a pause has ended while they waited.
  int ended(Job job, List<Instant> dues) {
    return (int)
        dues.stream()
            .map(due -> reader.execution(job.number(), due))
            .filter(Objects::nonNull)
            .map(Execution::reason)
            .map(StoredReason::of)
            .filter(StoredReason::isPause)
            .count();
  }

  /// See [PauseService#forecast].
  PauseService.Forecast forecast(Job job, Instant at, @Nullable Misfire misfire, int limit) {
    Pause ended = job.endedPause(at.minus(job.spec().offset()), misfire);
    Misfire policy = job.with(ended).pausePolicy();
    CommandChecks.Held held = checks.resume(job, ended);
    List<Instant> all = times(job, job.nextDue(), ended.until(), limit);
    Duration maxAge = ended.followsJob() ? job.spec().policies().misfireMaxAge() : null;
    if (maxAge != null && all.size() == limit && isTooOld(job, all.getLast(), ended)) {
      // The times that are recent enough to run are beyond the limit.
      Instant tooOld = ended.until().minus(maxAge).minusMillis(1);
      Instant first = UnknownZones.known(() -> dueTimes.next(job.spec(), tooOld));
      all.addAll(times(job, first, ended.until(), limit));
    }
    List<Instant> fresh = all.stream().filter(due -> !isTooOld(job, due, ended)).toList();
    List<Instant> running = new ArrayList<>(held.kept());
    running.addAll(
        switch (policy) {
          case FIRE_ALL -> fresh;
          case FIRE_LAST -> fresh.subList(Math.max(0, fresh.size() - 1), fresh.size());
          case SKIP -> List.of();
        });
    int total = held.kept().size() + held.dropped() + all.size();
    if (policy == Misfire.FIRE_LAST && all.size() < limit) {
      running.removeIf(due -> PauseRules.expectsStandIn(job, due, reader));
    }
    long max = job.spec().bounds().maxOccurrences();
    long room = max == 0 ? total : held.kept().size() + Math.max(0, max - job.executions() + 1);
    return new PauseService.Forecast((int) Math.min(room, running.size()), total - running.size());
  }

  private static boolean isTooOld(Job job, Instant due, Pause ended) {
    return ended.followsJob()
        && MisfireRules.isTooOld(job.spec().policies(), Duration.between(due, ended.until()));
  }

  /// Returns the job's times from `first` up to `until` that have no entry.
  private List<Instant> times(Job job, @Nullable Instant first, Instant until, int limit) {
    List<Instant> times = new ArrayList<>();
    DueSource.Search search = dueTimes.search(job.spec());
    for (Instant due = first; due != null && !due.isAfter(until) && times.size() < limit; ) {
      Instant last = due;
      if (!due.equals(job.nextDue()) || reader.openExecutions().entry(job.number(), due) == null) {
        times.add(due);
      }
      due = job.spec().schedule().recurring() ? UnknownZones.known(() -> search.next(last)) : null;
    }
    return times;
  }
}
