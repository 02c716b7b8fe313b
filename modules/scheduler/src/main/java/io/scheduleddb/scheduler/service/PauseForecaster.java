package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.UnknownZones;
import io.scheduleddb.scheduler.search.DueSource;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/// Counts the scheduled times of a job that don't run because of a pause.
record PauseForecaster(JobStore.Reader reader, DueTimes dueTimes) {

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

  /// Returns how many times within the job's pause its policy drops, up to `limit`. That is 0 while
  /// the pause has no end.
  int inPause(Job job, int limit) {
    Pause pause = job.pause();
    if (pause == null || !pause.ends()) {
      return 0;
    }
    Misfire policy =
        Objects.requireNonNullElse(pause.misfire(), Pause.defaultPolicy(job.spec().schedule()));
    return switch (policy) {
      case FIRE_ALL -> 0;
      case FIRE_LAST -> Math.max(0, count(job, pause, limit + 1) - 1);
      case SKIP -> count(job, pause, limit);
    };
  }

  private int count(Job job, Pause pause, int limit) {
    // The resume subtracts the job's offset. Until then, the next execution may still be running.
    boolean isPaused = job.status() == JobStatus.PAUSED;
    Instant until = isPaused ? pause.until().minus(job.spec().offset()) : pause.until();
    Instant due = job.nextDue();
    boolean hasStarted =
        isPaused && due != null && reader.openExecutions().entry(job.number(), due) != null;
    DueSource.Search search = dueTimes.search(job.spec());
    int count = hasStarted ? -1 : 0;
    while (due != null && !due.isAfter(until) && count < limit) {
      count++;
      Instant last = due;
      due = job.spec().schedule().recurring() ? UnknownZones.known(() -> search.next(last)) : null;
    }
    return Math.max(0, count);
  }
}
