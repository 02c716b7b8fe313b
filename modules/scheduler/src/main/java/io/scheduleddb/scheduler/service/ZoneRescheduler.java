package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.ZoneImpact;
import io.scheduleddb.api.service.ZoneImpact.Affected;
import io.scheduleddb.api.store.JobStore.ZonedJob;
import io.scheduleddb.scheduler.policy.DueTimes;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.zone.ZoneRulesException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// Checks the next executions of jobs against this node's time zone data, and reschedules them on
/// request. This is never automatic: while nodes of two versions alternate as leader, jobs would
/// move back and forth.
public record ZoneRescheduler(CommandClient commandClient, DueTimes dueTimes, InstantSource clock) {
  /// The range of job numbers that one query scans.
  private static final int WINDOW = 20_000;

  /// The number of jobs that one query returns.
  private static final int PAGE = 50;

  /// After this time, a search returns what it has found so far.
  private static final Duration TIME_LIMIT = Duration.ofSeconds(1);

  ZoneImpact findAffected(long after, int limit) {
    Instant now = clock.instant();
    List<Affected> found = new ArrayList<>();
    long reached = after;
    boolean more = true;
    while (more && found.size() < limit && clock.instant().isBefore(now.plus(TIME_LIMIT))) {
      long last = reached + WINDOW;
      List<ZonedJob> page = commandClient.reader().zoned(reached, last, PAGE);
      boolean isLastPage = page.size() < PAGE;
      for (ZonedJob each : page) {
        if (found.size() == limit) {
          isLastPage = false;
          break;
        }
        reached = each.job().number();
        Affected affected = affected(each, now);
        if (affected != null) {
          found.add(affected);
        }
      }
      reached = isLastPage ? last : reached;
      List<Job> next = commandClient.reader().jobs(JobFilter.ALL, reached, 1);
      more = !next.isEmpty();
      if (more) {
        // Skip to the next existing job, because job numbers have gaps between namespaces and where
        // jobs were deleted.
        reached = next.getFirst().number() - 1;
      }
    }
    return new ZoneImpact(found, reached, more);
  }

  /// Returns how this node's time zone data affects a job. Returns null if the job's next execution
  /// is the same under this data, or is already due.
  private @Nullable Affected affected(ZonedJob zoned, Instant now) {
    Job job = zoned.job();
    try {
      ZoneId.of(String.valueOf(job.spec().schedule().zone()));
      Instant next = job.nextDue();
      if (next == null || !next.isAfter(now) || job.status() == JobStatus.PAUSED) {
        return null;
      }
      Instant due = dueTimes.nextUntaken(job, now, commandClient.reader());
      return next.equals(due) || dueTimes.isFirstRun(job.spec(), next)
          ? null
          : new Affected(job, zoned.zoneData(), true, due, null);
    } catch (ZoneRulesException e) {
      return new Affected(job, zoned.zoneData(), false, null, null);
    }
  }

  ZoneImpact apply(long after, int limit) {
    long index = dueTimes.index();
    ZoneImpact found = findAffected(after, limit);
    // Propose all moves before waiting, so that they share log entries.
    List<CompletableFuture<Affected>> moves =
        found.jobs().stream().map(each -> move(each, index)).toList();
    List<Affected> moved = moves.stream().map(each -> CommandClient.await(each::join)).toList();
    return new ZoneImpact(moved, found.reached(), found.more());
  }

  private CompletableFuture<Affected> move(Affected affected, long index) {
    if (!affected.known()) {
      return CompletableFuture.completedFuture(affected.moved(false));
    }
    return commandClient
        .propose(dueTimes.move(index, affected.job(), affected.due()))
        .thenApply(reply -> affected.moved(reply instanceof Reply.Rescheduled))
        .exceptionally(failure -> unmoved(affected, failure));
  }

  /// Reports a job as not moved if it was changed or deleted after the search.
  ///
  /// @throws CompletionException for any other failure
  private static Affected unmoved(Affected affected, Throwable failure) {
    if (failure.getCause() instanceof ProblemException refusal
        && (refusal.problem().kind() == Problem.Kind.PRECONDITION_FAILED
            || refusal.problem().kind() == Problem.Kind.NOT_FOUND)) {
      return affected.moved(false);
    }
    throw new CompletionException(failure.getCause());
  }
}
