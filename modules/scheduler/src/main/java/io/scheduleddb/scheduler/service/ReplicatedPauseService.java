package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.PauseService;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.UnknownZones;
import io.scheduleddb.scheduler.statemachine.CommandChecks;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Pauses and resumes jobs.
public record ReplicatedPauseService(
    CommandClient commandClient, CommandChecks checks, DueTimes dueTimes, InstantSource clock)
    implements PauseService {

  @Override
  public Job pause(
      JobId id,
      @Nullable Instant until,
      @Nullable Misfire misfire,
      boolean holdsRetries,
      @Nullable String reason,
      Precondition expected) {
    if (until != null && !until.isAfter(clock.instant())) {
      throw JobAdmission.bad("/until", until + " is in the past");
    }
    Pause pause =
        until == null && misfire == null
            ? null
            : new Pause(until == null ? Pause.OPEN : until, misfire);
    return commandClient.job(
        commandClient.submit(
            id, expected, new PauseCommand.PauseJob(id, reason, List.of(), pause, holdsRetries)));
  }

  @Override
  public Job resume(
      JobId id, @Nullable Misfire misfire, @Nullable String reason, Precondition expected) {
    commandClient.catchUp(Consistency.LINEARIZABLE);
    Job job = commandClient.job(id);
    requireResumable(job);
    PauseCommand.EndPause end = new PauseCommand.EndPause(id, null, misfire, reason);
    return commandClient.job(commandClient.submit(id, expected.pinnedTo(job), end));
  }

  /// Throws if the job isn't paused, or if its time zone is unknown, which would pause it again at
  /// once.
  private void requireResumable(Job job) {
    if (job.status() != JobStatus.PAUSED) {
      throw new ProblemException(
          Problem.Kind.CONFLICT,
          "job \"" + job.id() + "\" is " + job.status().text() + ", not paused");
    }
    if (!(job.spec().schedule() instanceof Schedule.Once)) {
      var _ = UnknownZones.asked(job.spec(), () -> dueTimes.next(job.spec(), clock.instant()));
    }
  }

  @Override
  public void previewPause(Job job) {
    checks.pause(job);
  }

  @Override
  public void previewResume(Job job) {
    requireResumable(job);
  }

  @Override
  public List<Instant> openTimes(Job job) {
    return OpenExecutions.of(commandClient.reader(), job.number()).stream()
        .limit(DueTimes.MAX_AT_ONCE)
        .map(SlotEntry::due)
        .toList();
  }

  @Override
  public int endedTimes(Job job, List<Instant> wereOpen) {
    return new PauseForecaster(commandClient.reader(), dueTimes, checks).ended(job, wereOpen);
  }

  @Override
  public Forecast forecast(Job job, Instant at, @Nullable Misfire misfire, int limit) {
    return new PauseForecaster(commandClient.reader(), dueTimes, checks)
        .forecast(job, at, misfire, limit);
  }
}
