package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.LedgerEntry;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.RedeliveryService;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.UnknownZones;
import io.scheduleddb.scheduler.search.DueSource;
import io.scheduleddb.scheduler.statemachine.EarlyPurgeTransitions;
import io.scheduleddb.scheduler.statemachine.RedeliveryTransitions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes the requests of users who make up for the past.
public record ReplicatedRedeliveryService(
    CommandClient requests, DueTimes dues, InstantSource clock) implements RedeliveryService {
  /// How many instants of a plan are shown.
  private static final int SHOWN = 100;

  @Override
  public Reply.Placed redeliver(
      JobId id,
      Instant due,
      @Nullable String reason,
      @Nullable IdempotencyKey key,
      Precondition expected) {
    Command.Client redeliver = new Command.RedeliverOccurrence(id, due, reason, key);
    requests.catchUp(Consistency.LINEARIZABLE);
    // Without a job, the log decides: it may know the idempotency key.
    Job job = requests.reader().job(id);
    Precondition pinned = job == null ? expected : expected.pinnedTo(job);
    return (Reply.Placed) requests.submit(id, pinned, redeliver);
  }

  @Override
  public ResultPage<LedgerEntry, LedgerEntry.Place> settled(
      LedgerEntry.Filter filter,
      LedgerEntry.@Nullable Place after,
      int limit,
      Consistency consistency) {
    LedgerEntry.Page found = settled(filter, after, limit, PageBuilder.AT_ONCE, consistency);
    boolean whole = found.page().left().isEmpty();
    PageBuilder<LedgerEntry, LedgerEntry> pages =
        PageBuilder.single(it -> it, it -> told(it, filter));
    return new ResultPage<>(
        pages.items(found.page().items(), found.page().left()), whole, found.next());
  }

  /// An occurrence as it is now; null when the list doesn't show it any more.
  private @Nullable LedgerEntry told(LedgerEntry settled, LedgerEntry.Filter filter) {
    Execution now = requests.reader().execution(settled.job(), settled.execution().due());
    return now != null && now.outcome() != null && filter.outcomes().contains(now.outcome())
        ? settled.with(now)
        : null;
  }

  private LedgerEntry.Page settled(
      LedgerEntry.Filter filter,
      LedgerEntry.@Nullable Place after,
      int limit,
      long maxBytes,
      Consistency consistency) {
    requests.catchUp(consistency);
    if (!filter.jobs().isEmpty()
        && filter.jobs().stream().allMatch(job -> requests.reader().job(job) == null)) {
      throw CommandClient.noJob(filter.jobs().iterator().next().name());
    }
    return requests.reader().settled(filter, after, limit, maxBytes);
  }

  @Override
  public Redelivered redeliver(
      LedgerEntry.Filter filter,
      LedgerEntry.@Nullable Place after,
      int limit,
      @Nullable String reason) {
    // What was tried before doesn't matter.
    LedgerEntry.Page found = settled(filter, after, limit, 0, Consistency.LINEARIZABLE);
    List<Command.Recorded> all =
        Stream.concat(found.page().items().stream(), found.page().left().stream())
            .map(ReplicatedRedeliveryService::recorded)
            .toList();
    if (all.isEmpty()) {
      return new Redelivered(0, 0, found.next());
    }
    int taken = taken(requests.submit(new Command.RedeliverOccurrences(all, reason)));
    return new Redelivered(taken, all.size() - taken, found.next());
  }

  private static Command.Recorded recorded(LedgerEntry it) {
    return new Command.Recorded(it.job(), it.execution().due(), it.place().recordedAt());
  }

  private static int taken(Reply reply) {
    return ((Reply.Repaired) reply).count();
  }

  /// In as many entries of the log as it takes. When one of them fails, those before it stand, and
  /// the same request goes on from there: what is open isn't taken twice.
  @Override
  public Backfilled backfill(JobId id, Backfill backfill, Precondition expected) {
    Span span = span(id, backfill);
    int taken = 0;
    for (int from = 0; from < span.dues.size(); from += DueTimes.MAX_AT_ONCE) {
      int to = Math.min(span.dues.size(), from + DueTimes.MAX_AT_ONCE);
      Command.Client part =
          new Command.BackfillJob(
              id,
              span.dues.subList(from, to),
              backfill.overlap(),
              backfill.again(),
              backfill.reason());
      // The first part may change the revision that the client expects.
      Precondition condition = from == 0 ? expected : Precondition.none();
      taken += taken(requests.submit(id, condition.pinnedTo(span.job), part));
    }
    return new Backfilled(taken, span.dues.size() - taken, span.next);
  }

  @Override
  public Plan plan(JobId id, Backfill backfill) {
    Span span = span(id, backfill);
    Job job = span.job;
    Set<Instant> open =
        requests.reader().entries(job.number()).stream()
            .map(SlotEntry::due)
            .collect(Collectors.toSet());
    Instant purgedThrough = requests.reader().earlyPurge().purgedThrough(id);
    List<Instant> taken =
        span.dues.stream()
            .filter(due -> !open.contains(due))
            .filter(due ->
                RedeliveryTransitions.isMissing(
                    job,
                    due,
                    EarlyPurgeTransitions.presumedOutcome(
                        requests.reader().outcome(job.number(), due), due, purgedThrough),
                    backfill.again()))
            .toList();
    int most = Math.max(0, Backfill.MOST - open.size());
    List<Instant> fitting = taken.size() > most ? taken.subList(0, most) : taken;
    return new Plan(
        new Backfilled(fitting.size(), span.dues.size() - fitting.size(), span.next),
        fitting.subList(0, Math.min(SHOWN, fitting.size())));
  }

  /// What the schedule has in a span.
  ///
  /// @param next the first instant that is too many; null when there is none
  private record Span(Job job, List<Instant> dues, @Nullable Instant next) {}

  private Span span(JobId id, Backfill backfill) {
    requests.catchUp(Consistency.LINEARIZABLE);
    Job job = requests.job(id);
    if (!job.spec().schedule().recurring()) {
      throw new ProblemException(
          Problem.Kind.CONFLICT,
          "job \"" + id + "\" is a one-time job: trigger it, or redeliver its execution");
    }
    if (job.status() == JobStatus.CANCELLED) {
      throw new ProblemException(Problem.Kind.CONFLICT, "job \"" + id + "\" is cancelled");
    }
    if (backfill.to().isAfter(clock.instant())) {
      throw JobAdmission.bad("/to", backfill.to() + " is still to come");
    }
    return UnknownZones.asked(job.spec(), () -> span(job, backfill.from(), backfill.to()));
  }

  private Span span(Job job, Instant from, Instant to) {
    List<Instant> all = new ArrayList<>();
    DueSource.Search search = dues.search(job.spec());
    Instant next = search.next(from.minusMillis(1));
    while (next != null && next.isBefore(to) && all.size() < Backfill.MOST) {
      all.add(next);
      next = search.next(next);
    }
    return new Span(job, all, next != null && next.isBefore(to) ? next : null);
  }
}
