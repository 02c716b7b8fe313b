package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.DurationText;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.RedeliveryService;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.policy.Descendants;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.EarlyRunRules;
import io.scheduleddb.scheduler.policy.PeriodRuns;
import io.scheduleddb.scheduler.policy.UnknownZones;
import io.scheduleddb.scheduler.search.DueSource;
import io.scheduleddb.scheduler.statemachine.CommandChecks;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Serves redelivery and backfill requests.
public record ReplicatedRedeliveryService(
    CommandClient commandClient,
    CommandChecks checks,
    DueTimes dueTimes,
    InstantSource clock,
    Duration retention)
    implements RedeliveryService {
  /// The maximum number of instants that a plan lists.
  private static final int MAX_LISTED = 100;

  /// How long before its end the retention is no longer relied on. The leader's clock may be ahead,
  /// and a purge can overtake a backfill on its way to the log.
  private static final Duration EXPIRY_MARGIN = Duration.ofMinutes(1);

  @Override
  public Reply.Placed redeliver(
      JobId id,
      Instant due,
      RedeliveryOptions options,
      @Nullable IdempotencyKey key,
      Precondition expected) {
    ManualRunCommand.RedeliverExecution redeliver =
        new ManualRunCommand.RedeliverExecution(id, due, options, key);
    commandClient.catchUp(Consistency.LINEARIZABLE);
    // Submit the command even if the job is gone, because this may be a repeated request whose
    // idempotency key the state machine knows.
    Job job = commandClient.reader().job(id);
    Precondition pinned = job == null ? expected : expected.pinnedTo(job);
    return commandClient.submit(id, pinned, redeliver);
  }

  @Override
  public ResultPage<HistoryEntry, HistoryEntry.Place> settled(
      HistoryEntry.Filter filter,
      HistoryEntry.@Nullable Place after,
      int limit,
      Consistency consistency) {
    HistoryEntry.Page found =
        settled(filter, after, limit, PageBuilder.FIRST_READ_BYTES, consistency);
    boolean isComplete = found.page().left().isEmpty();
    PageBuilder<HistoryEntry, HistoryEntry> pages =
        PageBuilder.single(it -> it, it -> reread(it, filter));
    return new ResultPage<>(
        pages.items(found.page().items(), found.page().left()), isComplete, found.next());
  }

  /// Rereads an execution; returns null if it no longer matches the filter.
  private @Nullable HistoryEntry reread(HistoryEntry settled, HistoryEntry.Filter filter) {
    Execution now = commandClient.reader().execution(settled.job(), settled.execution().due());
    return now != null && now.outcome() != null && filter.outcomes().contains(now.outcome())
        ? settled.with(now)
        : null;
  }

  private HistoryEntry.Page settled(
      HistoryEntry.Filter filter,
      HistoryEntry.@Nullable Place after,
      int limit,
      long maxBytes,
      Consistency consistency) {
    commandClient.catchUp(consistency);
    if (!filter.jobs().isEmpty()
        && filter.jobs().stream().allMatch(job -> commandClient.reader().job(job) == null)) {
      throw CommandClient.noJob(filter.jobs().iterator().next().name());
    }
    return commandClient.reader().settled(filter, after, limit, maxBytes);
  }

  @Override
  public Redelivered redeliver(
      HistoryEntry.Filter filter,
      HistoryEntry.@Nullable Place after,
      int limit,
      RedeliveryOptions options) {
    return redeliverPage(filter, after, limit, new BulkRedelivery(commandClient, options)::submit);
  }

  @Override
  public Redelivered preview(
      HistoryEntry.Filter filter,
      HistoryEntry.@Nullable Place after,
      int limit,
      RedeliveryOptions options,
      Consumer<ExecutionService.Snapshot> taken) {
    return redeliverPage(
        filter,
        after,
        limit,
        chosen -> {
          List<HistoryEntry> all =
              new BulkRedelivery(commandClient, options).accepted(chosen, checks);
          all.forEach(each ->
              taken.accept(
                  new ExecutionService.Snapshot(each.job(), each.id(), each.execution(), null)));
          return all.size();
        });
  }

  /// Passes the executions of a page that can be redelivered to `action`, which returns how many it
  /// took. The state machine repeats the checks.
  private Redelivered redeliverPage(
      HistoryEntry.Filter filter,
      HistoryEntry.@Nullable Place after,
      int limit,
      ToIntFunction<List<HistoryEntry>> action) {
    // Pass a size limit of 0, because the executions' attempts aren't needed here.
    HistoryEntry.Page found = settled(filter, after, limit, 0, Consistency.LINEARIZABLE);
    List<HistoryEntry> chosen = new ArrayList<>();
    var selection = new RedeliverySelection(commandClient.reader(), checks);
    List<HistoryEntry> matches =
        Stream.concat(found.page().items().stream(), found.page().left().stream())
            .filter(entry -> RedeliverySelection.covers(filter, entry.id()))
            .toList();
    for (HistoryEntry entry : matches) {
      if (selection.offer(entry.job(), entry.execution())) {
        chosen.add(entry);
      }
    }
    int taken = chosen.isEmpty() ? 0 : action.applyAsInt(chosen);
    return new Redelivered(
        taken,
        matches.size() - taken,
        selection.superseded(),
        Math.min(taken, selection.paused()),
        found.next());
  }

  @Override
  public Predicate<ExecutionService.Snapshot> newSelection(HistoryEntry.Filter filter) {
    var selection = new RedeliverySelection(commandClient.reader(), checks);
    return each ->
        RedeliverySelection.covers(filter, each.id())
            && selection.offer(each.job(), each.execution());
  }

  /// Splits the backfill into as many commands as needed. If one fails, the earlier ones remain
  /// applied, and repeating the request continues from there, because open executions are skipped.
  @Override
  public Backfilled backfill(JobId id, Backfill backfill, Precondition expected) {
    Span span = span(id, backfill);
    int perCommand = Math.max(1, DueTimes.MAX_AT_ONCE / weight(span.job, backfill));
    int taken = 0;
    for (int from = 0; from < span.times.size(); from += perCommand) {
      int to = Math.min(span.times.size(), from + perCommand);
      ManualRunCommand.BackfillJob part =
          new ManualRunCommand.BackfillJob(
              id,
              span.times.subList(from, to),
              backfill.overlap(),
              backfill.again(),
              backfill.reason(),
              backfill.includesDependents());
      // Check the client's precondition only for the first command, which may itself change the
      // job's revision.
      Precondition condition = from == 0 ? expected : Precondition.none();
      taken += commandClient.submit(id, condition.pinnedTo(span.job), part).count();
    }
    return span.result(taken);
  }

  @Override
  public Plan plan(JobId id, Backfill backfill) {
    Span span = span(id, backfill);
    List<Instant> taken = checks.backfill(span.job, span.times, backfill);
    return new Plan(
        span.result(taken.size()), taken.subList(0, Math.min(MAX_LISTED, taken.size())));
  }

  /// The scheduled instants in a period.
  ///
  /// @param next the first instant beyond the limit, or null if all of them fit
  /// @param completed how many old successes `times` leaves out
  private record Span(Job job, List<Instant> times, @Nullable Instant next, int completed) {
    Backfilled result(int taken) {
      return new Backfilled(taken, times.size() + completed - taken, next);
    }
  }

  private Span span(JobId id, Backfill backfill) {
    commandClient.catchUp(Consistency.LINEARIZABLE);
    Job job = commandClient.job(id);
    if (!job.spec().schedule().hasInstants()) {
      String instead =
          job.spec().schedule() instanceof Schedule.Manual
              ? "trigger it"
              : "backfill the first job of its graph";
      throw new ProblemException(
          Problem.Kind.CONFLICT, "job \"" + id + "\" has no schedule of its own: " + instead);
    }
    if (!job.spec().schedule().recurring()) {
      String instead =
          switch (job.status()) {
            case FAILED, TIMEOUT -> ": redeliver its execution";
            case PENDING, COMPLETED -> ": trigger it";
            case IN_PROGRESS, PAUSED, CANCELLED -> "";
          };
      throw new ProblemException(
          Problem.Kind.CONFLICT,
          "job \"" + id + "\" is a one-time job, so it has no past times to backfill" + instead);
    }
    if (job.spec().schedule() instanceof Schedule.FixedDelay) {
      throw new ProblemException(
          Problem.Kind.CONFLICT,
          "job \"" + id + "\" has a fixed delay, so it has no past times to backfill: trigger it");
    }
    if (job.status() == JobStatus.CANCELLED) {
      throw new ProblemException(Problem.Kind.CONFLICT, "job \"" + id + "\" is cancelled");
    }
    if (backfill.to().isAfter(clock.instant())) {
      throw JobAdmission.bad("/to", backfill.to() + " is in the future");
    }
    int limit = Backfill.MOST / weight(job, backfill);
    return UnknownZones.asked(
        job.spec(),
        () -> {
          Span all = span(job, backfill.from(), backfill.to(), limit);
          requireNoneHeld(all);
          if (backfill.again()) {
            return all;
          }
          requireNoneAmbiguous(all);
          return withoutMovedRuns(requireHistory(all));
        });
  }

  /// Refuses times that a pause holds. A backfill leaves them to the schedule, which may drop them.
  private static void requireNoneHeld(Span span) {
    Job job = span.job;
    Instant held = job.status() == JobStatus.PAUSED ? job.nextDue() : null;
    if (held != null
        && job.pausePolicy() != Misfire.FIRE_ALL
        && span.times.stream().anyMatch(due -> !due.isBefore(held))) {
      throw new ProblemException(
          Problem.Kind.CONFLICT,
          "job \"%s\" is paused, and its pause holds the times from %s on; to run them, resume it with misfire_policy fire_all, or backfill them after the resume"
              .formatted(job.id(), held));
    }
  }

  /// Refuses times without a record whose work an earlier schedule may have done at other times.
  private void requireNoneAmbiguous(Span span) {
    Job job = span.job;
    PeriodRuns runs = new PeriodRuns(dueTimes, commandClient.reader(), job);
    Instant last = runs.lastAmbiguousTime(keptSince());
    if (last != null
        && span.times.stream().anyMatch(due -> !due.isAfter(last) && isUnknown(job, due))) {
      Instant safe = dueTimes.next(job.spec().withEdit(null), last);
      throw new ProblemException(
          Problem.Kind.CONFLICT,
          "job \"%s\" may have completed some of these times under its earlier schedule; set from to %s or later, or set include_completed to run them anyway"
              .formatted(job.id(), Objects.requireNonNullElse(safe, last.plusMillis(1))));
    }
  }

  /// Returns the time from which the history is certain to be kept until a command is applied.
  private Instant keptSince() {
    Duration margin = Collections.min(List.of(EXPIRY_MARGIN, retention.dividedBy(2)));
    return clock.instant().minus(retention).plus(margin);
  }

  /// Refuses times that may have succeeded although the history no longer shows it. An old success
  /// that it still shows is left out, because it can expire before the command is applied.
  private Span requireHistory(Span span) {
    Job job = span.job;
    Instant kept = keptSince();
    if (!job.createdAt().isBefore(kept)) {
      return span;
    }
    PeriodRuns runs = new PeriodRuns(dueTimes, commandClient.reader(), job);
    Instant oldest = runs.knownFrom(kept);
    Predicate<Instant> isDoneAtAnotherTime = runs.doneAtAnotherTime();
    Set<Instant> completed = new HashSet<>();
    for (Instant due : span.times.stream().takeWhile(oldest::isAfter).toList()) {
      if (commandClient.reader().outcome(job.number(), due) == Outcome.COMPLETED
          || (due.isAfter(kept) && isDoneAtAnotherTime.test(due))) {
        completed.add(due);
      } else if (isUnknown(job, due)) {
        throw new ProblemException(
            Problem.Kind.CONFLICT,
            "job \"%s\" may have completed some of these times, because its history is kept for only %s; set from to %s or later, or set include_completed to run them anyway"
                .formatted(job.id(), DurationText.of(retention), earliestSafe(job, due, oldest)));
      }
    }
    List<Instant> rest = span.times.stream().filter(due -> !completed.contains(due)).toList();
    return new Span(job, rest, span.next, completed.size());
  }

  private boolean isUnknown(Job job, Instant due) {
    JobStore.Reader reader = commandClient.reader();
    return reader.openExecutions().entry(job.number(), due) == null
        && reader.outcome(job.number(), due) == null;
  }

  /// Returns the scheduled time that follows the last unknown one, which isn't before `unknown`.
  private Instant earliestSafe(Job job, Instant unknown, Instant oldest) {
    Span expired = span(job, unknown, oldest, Backfill.MOST);
    Instant last =
        expired.next != null
            ? oldest
            : expired.times.reversed().stream()
                .filter(due -> isUnknown(job, due))
                .findFirst()
                .orElse(unknown);
    return Objects.requireNonNullElse(dueTimes.next(job.spec().withEdit(null), last), oldest);
  }

  /// Omits the times whose runs an earlier calendar had placed on other days, or an earlier
  /// schedule at other times, and those that a trigger has replaced.
  private Span withoutMovedRuns(Span span) {
    EarlyRunRules rules = new EarlyRunRules(dueTimes, commandClient.reader());
    Job unedited = span.job.withSpec(span.job.spec().withEdit(null));
    List<Instant> unmoved =
        span.times.stream().filter(due -> !rules.hasRunOnAnotherDay(unedited, due)).toList();
    PeriodRuns runs = new PeriodRuns(dueTimes, commandClient.reader(), span.job);
    Predicate<Instant> isDone = runs.doneAtAnotherTime().or(due -> hadStandIn(span.job, due));
    List<Instant> rest = unmoved.stream().filter(isDone.negate()).toList();
    return new Span(span.job, rest, span.next, span.completed + unmoved.size() - rest.size());
  }

  private boolean hadStandIn(Job job, Instant due) {
    JobStore.Reader reader = commandClient.reader();
    Execution missed =
        reader.outcome(job.number(), due) == Outcome.MISSED
            ? reader.execution(job.number(), due)
            : null;
    return missed != null && StoredReason.of(missed.reason()) == StoredReason.TRIGGERED_INSTEAD;
  }

  /// Returns how many times each scheduled time counts toward the limits of a request and a
  /// command.
  private int weight(Job job, Backfill backfill) {
    return backfill.includesDependents()
        ? 1 + new Descendants(commandClient.reader().dependencies(), job).edges().size()
        : 1;
  }

  private Span span(Job job, Instant from, Instant to, int limit) {
    List<Instant> all = new ArrayList<>();
    DueSource.Search search = dueTimes.search(job.spec().withEdit(null));
    Instant next = search.next(from.minusMillis(1));
    while (next != null && next.isBefore(to) && all.size() < limit) {
      all.add(next);
      next = search.next(next);
    }
    return new Span(job, all, next != null && next.isBefore(to) ? next : null, 0);
  }
}
