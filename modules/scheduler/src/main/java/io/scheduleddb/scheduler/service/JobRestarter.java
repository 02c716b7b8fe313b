package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.UnknownZones;
import io.scheduleddb.scheduler.statemachine.CommandChecks;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Computes where a cancelled recurring job continues, and restarts it there. Thread-safe.
record JobRestarter(
    CommandClient commandClient,
    CommandChecks checks,
    JobCreator creator,
    DueTimes dueTimes,
    InstantSource clock) {
  /// How many of a job's newest executions are searched for the one that its cancellation ended.
  private static final int MAX_EXAMINED_EXECUTIONS = 16;

  Job restart(JobId id, @Nullable String reason, Precondition expected) {
    for (int tries = 0; tries < ReplicatedJobService.MAX_TRIES; tries++) {
      commandClient.catchUp(Consistency.LINEARIZABLE);
      Job job = commandClient.job(id);
      Problem violation = expected.violation(id, job);
      if (violation != null) {
        throw new ProblemException(violation);
      }
      // After a stale command, assume that the clock of a leader is ahead of this node's.
      Instant from = now().plus(DeliveryFence.CLOCKS_APART.multipliedBy(tries));
      if (submit(job, from, reason, expected) instanceof Reply.Changed changed) {
        return commandClient.job(changed);
      }
    }
    throw new ProblemException(
        Problem.Kind.UNAVAILABLE,
        "job \"" + id + "\" kept changing concurrently and was not resumed; retry the request");
  }

  /// Throws the refusal that [#restart] would get, except for quotas.
  void preview(Job job) {
    var _ = command(job, now(), null);
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }

  private Reply submit(Job job, Instant from, @Nullable String reason, Precondition expected) {
    long index = dueTimes.index();
    JobCommand.RestartJob restart = command(job, from, reason);
    Command pinned = CommandClient.given(job.id(), expected.pinnedTo(job), restart);
    var proposal =
        commandClient.proposal(restart, dueTimes.withCalendarCheck(index, job.spec(), pinned));
    var reply =
        job.isDeclarationMarker() ? creator.revive(job.id().namespace(), proposal) : proposal.get();
    return CommandClient.await(reply::join);
  }

  private JobCommand.RestartJob command(Job job, Instant from, @Nullable String reason) {
    checks.restart(job);
    if (!job.spec().schedule().hasInstants()) {
      return new JobCommand.RestartJob(job.id(), job.revision(), null, job.executions(), reason);
    }
    Instant running = newestRunning(job);
    Execution last = lastEnded(job, running);
    boolean wasPending = last == null ? mustHaveBeenPending(job, running) : isWithdrawn(last);
    long executions = Math.max(0, job.executions() - (wasPending ? 1 : 0));
    long limit = job.spec().bounds().maxOccurrences();
    if (limit > 0 && executions >= limit) {
      throw noTimeLeft(job, "it has reached max_occurrences (" + limit + ")");
    }
    Instant first = UnknownZones.asked(job.spec(), () -> firstDue(job, last, from));
    if (first == null) {
      throw noTimeLeft(job, "its schedule has ended");
    }
    return new JobCommand.RestartJob(job.id(), job.revision(), first, executions, reason);
  }

  /// Returns the time of the newest scheduled execution that outlasts the cancellation, or null.
  private @Nullable Instant newestRunning(Job job) {
    return OpenExecutions.of(commandClient.reader(), job.number()).stream()
        .filter(entry -> entry.cause().origin() == SlotEntry.Origin.SCHEDULED)
        .map(SlotEntry::due)
        .max(Comparator.naturalOrder())
        .orElse(null);
  }

  /// Returns the scheduled execution that was the latest when the job was cancelled, or null. Older
  /// cancellations can have left executions with later times.
  private @Nullable Execution lastEnded(Job job, @Nullable Instant running) {
    boolean hasFixedDelay = job.spec().schedule() instanceof Schedule.FixedDelay;
    return commandClient.reader().executions(job.number(), null, MAX_EXAMINED_EXECUTIONS).stream()
        .filter(each -> each.outcome() != null && each.origin() == SlotEntry.Origin.SCHEDULED)
        .takeWhile(each -> running == null || each.due().isAfter(running))
        .takeWhile(each -> hasFixedDelay || isWithdrawn(each))
        .max(Comparator.comparing(JobRestarter::endedAt).thenComparing(Execution::due))
        .orElse(null);
  }

  private static Instant endedAt(Execution execution) {
    return Objects.requireNonNull(execution.recordedAt());
  }

  private static boolean isWithdrawn(Execution execution) {
    return execution.outcome() == Outcome.CANCELLED && execution.attempts().isEmpty();
  }

  /// Returns whether the job's count includes a cancelled execution that its history doesn't show.
  /// In doubt, `max_occurrences` isn't exceeded.
  private static boolean mustHaveBeenPending(Job job, @Nullable Instant running) {
    long limit = job.spec().bounds().maxOccurrences();
    return running == null && (limit == 0 || job.executions() < limit);
  }

  /// Returns the first time that starts after `from`, but none before the one that the job was
  /// waiting for.
  private @Nullable Instant firstDue(Job job, @Nullable Execution last, Instant from) {
    JobSpec spec = job.spec();
    Instant earliest = from.plusMillis(1);
    if (last != null && isWithdrawn(last)) {
      earliest = latest(includingJitter(job, last.due(), earliest), last.due());
    }
    if (!(spec.schedule() instanceof Schedule.FixedDelay(Duration delay))) {
      return dueTimes.isFirstRun(spec, earliest)
          ? earliest
          : dueTimes.next(spec, earliest.minusMillis(1));
    }
    if (last != null && !isWithdrawn(last)) {
      earliest = latest(earliest, endedAt(last).plus(delay));
    }
    Instant first = latest(earliest, spec.bounds().start()).truncatedTo(ChronoUnit.MILLIS);
    Instant end = spec.bounds().last();
    return end != null && first.isAfter(end) ? null : first;
  }

  /// Returns the earliest scheduled time that can still run, because jitter delays its start until
  /// `start`. A schedule can't begin before an open execution.
  private Instant includingJitter(Job job, Instant withdrawn, Instant start) {
    Instant nominal = start.minus(job.spec().offset());
    boolean startsOver =
        job.spec().schedule() instanceof Schedule.FixedDelay && withdrawn.isBefore(nominal);
    OpenExecutions open = OpenExecutions.of(commandClient.reader(), job.number());
    Instant first = latest(nominal, withdrawn);
    return startsOver || !open.after(first.minusMillis(1)).isEmpty() ? start : nominal;
  }

  private static Instant latest(Instant one, @Nullable Instant other) {
    return other != null && other.isAfter(one) ? other : one;
  }

  private static ProblemException noTimeLeft(Job job, String why) {
    return new ProblemException(
        Problem.Kind.CONFLICT,
        "job \"%s\" has no time left, because %s; give it a new schedule".formatted(job.id(), why));
  }
}
