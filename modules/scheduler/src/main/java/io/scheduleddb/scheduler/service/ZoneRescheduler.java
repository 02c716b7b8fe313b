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

/// Holds the coming occurrences of jobs against this node's time-zone data, and reschedules them
/// when somebody wants that. No node does so by itself: while nodes of two versions take turns in
/// leading, jobs would go to and fro between them.
public record ZoneRescheduler(CommandClient requests, DueTimes dues, InstantSource clock) {
  /// How many numbers of jobs one query looks through.
  private static final int WINDOW = 20_000;

  /// How many jobs are read at once.
  private static final int PAGE = 50;

  /// After this long the answer is what was found so far.
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  ZoneImpact look(long after, int limit) {
    Instant now = clock.instant();
    List<Affected> found = new ArrayList<>();
    long reached = after;
    boolean more = true;
    while (more && found.size() < limit && clock.instant().isBefore(now.plus(PATIENCE))) {
      long last = reached + WINDOW;
      List<ZonedJob> page = requests.reader().zoned(reached, last, PAGE);
      boolean whole = page.size() < PAGE;
      for (ZonedJob each : page) {
        if (found.size() == limit) {
          whole = false;
          break;
        }
        reached = each.job().number();
        Affected affected = affected(each, now);
        if (affected != null) {
          found.add(affected);
        }
      }
      reached = whole ? last : reached;
      List<Job> next = requests.reader().jobs(JobFilter.ALL, reached, 1);
      more = !next.isEmpty();
      if (more) {
        // Job numbers have gaps: between namespaces, and where jobs were deleted.
        reached = next.getFirst().number() - 1;
      }
    }
    return new ZoneImpact(found, reached, more);
  }

  /// Null when the job is where this node would have it, or its time has come.
  private @Nullable Affected affected(ZonedJob zoned, Instant now) {
    Job job = zoned.job();
    try {
      ZoneId.of(String.valueOf(job.spec().schedule().zone()));
      Instant next = job.nextDue();
      if (next == null || !next.isAfter(now) || job.status() == JobStatus.PAUSED) {
        return null;
      }
      Instant due = dues.free(job, now, requests.reader());
      return next.equals(due) || dues.isFirstRun(job.spec(), next)
          ? null
          : new Affected(job, zoned.zoneData(), true, due, null);
    } catch (ZoneRulesException e) {
      return new Affected(job, zoned.zoneData(), false, null, null);
    }
  }

  ZoneImpact apply(long after, int limit) {
    long index = dues.index();
    ZoneImpact found = look(after, limit);
    // All at once, so that they share entries of the log.
    List<CompletableFuture<Affected>> moves =
        found.jobs().stream().map(each -> move(each, index)).toList();
    List<Affected> moved = moves.stream().map(each -> CommandClient.await(each::join)).toList();
    return new ZoneImpact(moved, found.reached(), found.more());
  }

  private CompletableFuture<Affected> move(Affected affected, long index) {
    if (!affected.known()) {
      return CompletableFuture.completedFuture(affected.moved(false));
    }
    return requests
        .propose(dues.move(index, affected.job(), affected.due()))
        .thenApply(reply -> affected.moved(reply instanceof Reply.Done))
        .exceptionally(failure -> unmoved(affected, failure));
  }

  /// A job that has changed since it was looked at stays where it is now.
  ///
  /// @throws CompletionException when that isn't what kept it there
  private static Affected unmoved(Affected affected, Throwable failure) {
    if (failure.getCause() instanceof ProblemException refusal
        && (refusal.problem().kind() == Problem.Kind.PRECONDITION_FAILED
            || refusal.problem().kind() == Problem.Kind.NOT_FOUND)) {
      return affected.moved(false);
    }
    throw new CompletionException(failure.getCause());
  }
}
