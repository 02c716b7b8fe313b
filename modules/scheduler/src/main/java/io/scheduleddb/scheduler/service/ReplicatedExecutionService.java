package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.AttemptFailure;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.ExecutionDetails;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.NotificationService.Subject;
import io.scheduleddb.api.service.OverviewService;
import io.scheduleddb.api.store.ExecutionSeries;
import io.scheduleddb.api.store.HandlerStatistics;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.api.store.QueueBacklog;
import io.scheduleddb.api.store.RetryCounts;
import io.scheduleddb.api.store.StatisticsRange;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.coordination.ExecutionWaiters;
import io.scheduleddb.scheduler.coordination.JobLocks;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.ProgressRules;
import io.scheduleddb.scheduler.policy.RetryBudget;
import io.scheduleddb.scheduler.policy.UnknownZones;
import io.scheduleddb.scheduler.statemachine.CommandChecks;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.tracing.AttemptTraces;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Serves open executions, single executions, statistics and test calls.
public record ReplicatedExecutionService(
    CommandClient commandClient,
    CommandChecks checks,
    Slots slots,
    JobLocks jobLocks,
    ExecutionWaiters waiters,
    TestCallSender testCalls,
    DueTimes dueTimes,
    AttemptTraces traces,
    InstantSource clock)
    implements ExecutionService {
  /// How many executions of a job decide whether it is sleeping.
  private static final int MAX_EXAMINED_SLEEPERS = 16;

  @Override
  public OpenPage open(
      HistoryEntry.Filter filter,
      Set<ExecutionProgress.Kind> states,
      @Nullable OpenPlace after,
      int limit,
      Consistency consistency) {
    commandClient.catchUp(consistency);
    if (!filter.jobs().isEmpty()
        && filter.jobs().stream().allMatch(job -> reader().job(job) == null)) {
      throw CommandClient.noJob(filter.jobs().iterator().next().name());
    }
    return new OpenExecutionLister(reader(), slots, rules(), filter, states).page(after, limit);
  }

  @Override
  public ResultPage<AttemptFailure, AttemptFailure.Place> failedAttempts(
      HistoryEntry.Filter filter, Set<String> queues, AttemptFailure.Place after, int limit) {
    return reader().openExecutions().failedAttempts(filter, queues, after, limit);
  }

  @Override
  public RetryCounts retryCounts(@Nullable NamespaceName namespace) {
    return reader().openExecutions().retryCounts(namespace, clock.instant());
  }

  @Override
  public OverviewService.Matches countOpen(
      HistoryEntry.Filter filter,
      ExecutionProgress.Kind state,
      int limit,
      BooleanSupplier hasTime) {
    return new OpenExecutionLister(reader(), slots, rules(), filter, Set.of(state))
        .count(limit, hasTime);
  }

  @Override
  public OverviewService.Matches countFinished(
      HistoryEntry.Filter filter, int limit, BooleanSupplier hasTime) {
    int count = 0;
    HistoryEntry.Place next = null;
    do {
      HistoryEntry.Page page = reader().settled(filter, next, limit - count, 0);
      count += page.page().size();
      next = page.next();
    } while (next != null && count < limit && hasTime.getAsBoolean());
    return new OverviewService.Matches(count, next == null);
  }

  @Override
  public ExecutionProgress.@Nullable Suspended sleep(Job job) {
    if (!(job.spec().target() instanceof Target.Worker)) {
      return null;
    }
    // A job has one `waiting_for`, and a held retry takes precedence.
    SlotEntry retry = job.status() == JobStatus.PAUSED ? reader().nextRetry(job.number()) : null;
    if (retry != null && retry.state() == ExecutionState.Untimed.HELD) {
      return null;
    }
    List<ExecutionProgress> leased =
        OpenExecutions.of(reader(), job.number()).in(ExecutionState.Untimed.LEASED).stream()
            .limit(MAX_EXAMINED_SLEEPERS)
            .map(entry -> rules(false).of(entry, job.id(), job.status()))
            .toList();
    return leased.contains(new ExecutionProgress.Running())
        ? null
        : leased.stream()
            .filter(ExecutionProgress.Suspended.class::isInstance)
            .map(ExecutionProgress.Suspended.class::cast)
            .min(Comparator.comparing(ExecutionProgress.Suspended::until))
            .orElse(null);
  }

  @Override
  public RetryEffect previewRetry(JobId id, boolean keepsSleeps, @Nullable IdempotencyKey key) {
    var retry = new ManualRunCommand.RetryJob(id, key, calling(id), keepsSleeps, List.of());
    return checks.retryEndsSleep(retry) ? RetryEffect.ENDS_SLEEP : RetryEffect.STARTS_RETRY;
  }

  /// Returns the scheduled times of a job's calls in flight, as far as this node can tell.
  private List<Instant> calling(JobId id) {
    Job job = reader().job(id);
    if (job == null || !(job.spec().target() instanceof Target.Http)) {
      return List.of();
    }
    ProgressRules rules = rules();
    return reader().entries(job.number()).stream()
        .filter(
            entry -> rules.of(entry, job.id(), job.status()) instanceof ExecutionProgress.Running)
        .map(SlotEntry::due)
        .toList();
  }

  @Override
  public Snapshot execution(JobId id, Instant due, Consistency consistency) {
    commandClient.catchUp(consistency);
    Job job = commandClient.job(id);
    while (true) {
      // The reads are separate transactions, so repeat them if the execution changed in between.
      SlotEntry entry = reader().openExecutions().entry(job.number(), due);
      Execution recorded = reader().execution(job.number(), due);
      if (recorded != null && recorded.outcome() != null) {
        return new Snapshot(job.number(), id, recorded, null);
      }
      if (Objects.equals(entry, reader().openExecutions().entry(job.number(), due))) {
        return open(job, due, entry, recorded == null ? List.of() : recorded.attempts());
      }
    }
  }

  private Snapshot open(Job job, Instant due, @Nullable SlotEntry entry, List<Attempt> attempts) {
    if (entry == null) {
      throw new ProblemException(
          Problem.Kind.NOT_FOUND, "job \"" + job.id() + "\" has no execution scheduled at " + due);
    }
    int limit =
        Math.max(
            RetryBudget.attemptsBefore(reader().notes(), entry) + job.spec().retry().maxAttempts(),
            entry.attempt());
    ProgressRules rules = rules();
    Open open =
        new Open(entry, rules.refined(rules.of(entry, job.id(), job.status()), entry), limit);
    return OpenExecutionLister.snapshot(job.id(), open, attempts);
  }

  @Override
  public @Nullable AttemptRequest request(Snapshot execution, int attempt, KeyBinding caller) {
    return new AttemptRequests(reader(), clock, caller).of(execution, attempt);
  }

  @Override
  public ExecutionDetails details(Snapshot execution, int attempt, KeyBinding caller) {
    return new ExecutionDetailsReader(reader(), traces, execution, caller).read(attempt);
  }

  @Override
  public CompletableFuture<Void> nextChange(Snapshot execution) {
    Instant due = execution.execution().due();
    CompletableFuture<Void> change = waiters.nextChange(execution.job(), due);
    SlotEntry known = execution.open() == null ? null : execution.open().entry();
    if (!Objects.equals(known, reader().openExecutions().entry(execution.job(), due))) {
      change.complete(null);
    }
    return change;
  }

  @Override
  public boolean cancel(JobId id, Instant due, @Nullable String reason, Precondition expected) {
    String why = reason == null ? "cancelled on request" : reason;
    var cancel = new ManualRunCommand.CancelExecution(id, due, why, List.of());
    Job known = reader().job(id);
    if (known == null
        || (known.spec().schedule().recurring()
            && known.nextDue() != null
            && !known.nextDue().isAfter(due))) {
      // The command may need the job's current revision.
      commandClient.catchUp(Consistency.LEADER);
    }
    var _ = commandClient.submitAs(cancel, advancing(cancel, expected));
    Job job = reader().job(id);
    StoredLease lease = job == null ? null : reader().leases().lease(job.number(), due);
    return lease != null && lease.phase() == StoredLease.Phase.CANCELLING;
  }

  /// Adds the next scheduled time if a recurring job hasn't advanced past the execution.
  private Command advancing(ManualRunCommand.CancelExecution cancel, Precondition expected) {
    long index = dueTimes.index();
    Job job = reader().job(cancel.id());
    if (job == null || !job.spec().schedule().recurring() || !cancel.due().equals(job.nextDue())) {
      return CommandClient.given(cancel.id(), expected, cancel);
    }
    Instant next = dueTimes.after(job, cancel.due(), 0);
    var advance =
        UnknownZones.stays(cancel.due(), next)
            ? null
            : new ManualRunCommand.CancelExecution.Advance(job.number(), job.revision(), next);
    return dueTimes.withCalendarCheck(
        index, job.spec(), CommandClient.given(cancel.id(), expected, cancel.with(advance)));
  }

  @Override
  public Statistics statistics(
      @Nullable NamespaceName namespace, Duration step, int periods, Consistency consistency) {
    commandClient.catchUp(consistency);
    ExecutionSeries series = ExecutionSeries.endingAt(clock.instant(), step, periods);
    reader().statistics().addNamespace(namespace, series);
    return new Statistics(series, true);
  }

  @Override
  public Statistics jobStatistics(JobId id, Duration step, int periods, Consistency consistency) {
    commandClient.catchUp(consistency);
    ExecutionSeries series = ExecutionSeries.endingAt(clock.instant(), step, periods);
    return new Statistics(series, reader().statistics().addJob(commandClient.job(id), series));
  }

  @Override
  public TestCall test(JobSpec spec) {
    return testCalls.send(spec);
  }

  @Override
  public HandlerStatistics handlerStatistics(
      HandlerStatistics.Filter filter, StatisticsRange range, Consistency consistency) {
    commandClient.catchUp(consistency);
    HandlerStatistics statistics =
        new HandlerStatistics(
            filter, ExecutionSeries.endingAt(clock.instant(), range.step(), range.periods()));
    reader().statistics().addHandlers(statistics);
    return statistics;
  }

  @Override
  public QueueBacklog.Emptied emptyQueue(
      QueueBacklog.Selection selection,
      @Nullable String reason,
      @Nullable Consumer<Snapshot> preview,
      BooleanSupplier hasTime) {
    commandClient.catchUp(Consistency.LINEARIZABLE);
    String why = reason == null ? "the queue was emptied" : reason;
    return new QueueEmptier(
            commandClient, rules(commandClient.replicator().mayDeliver()), why, preview)
        .run(selection, hasTime);
  }

  @Override
  public @Nullable String payload(Snapshot listed) {
    return new ExecutionPayloads(reader(), listed).latest();
  }

  @Override
  public Subject subject(Snapshot listed) {
    Job job = reader().job(listed.job());
    if (job == null) {
      return new Subject(null, null, null, null, null, null, null);
    }
    ContentFilter.Fields fields = ContentFilter.Fields.of(job.spec());
    QueuePlacement placement = job.spec().placement();
    return new Subject(
        fields.name(),
        placement.isNamed() ? NamespaceName.local(placement.name()) : null,
        fields.handler(),
        HttpUrl.receiver(fields.url()),
        fields.concurrencyKey(),
        fields.uniqueKey(),
        StepRecords.parentOf(reader().notes(), job));
  }

  private ProgressRules rules() {
    return rules(commandClient.replicator().view().leads());
  }

  private ProgressRules rules(boolean leads) {
    boolean paused = reader().deliveryState() instanceof DeliveryState.Paused;
    return new ProgressRules(clock.instant(), paused, leads, jobLocks, reader());
  }

  private JobStore.Reader reader() {
    return commandClient.reader();
  }
}
