package io.scheduleddb.web.binding;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.delivery.AttemptFailure;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.ExecutionDetails;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.NotificationService.Subject;
import io.scheduleddb.api.service.OverviewService;
import io.scheduleddb.api.store.HandlerStatistics;
import io.scheduleddb.api.store.QueueBacklog;
import io.scheduleddb.api.store.RetryCounts;
import io.scheduleddb.api.store.StatisticsRange;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An [ExecutionService] for a key that is restricted to some jobs or must not see credentials. The
/// methods that take a [Snapshot] or a spec need no check, because the caller got it from a
/// restricted service.
record BoundExecutionService(BoundJobs jobs, ExecutionService all) implements ExecutionService {
  @Override
  public OpenPage open(
      HistoryEntry.Filter filter,
      Set<ExecutionProgress.Kind> states,
      @Nullable OpenPlace after,
      int limit,
      Consistency consistency) {
    HistoryEntry.Filter within = jobs.within(filter);
    if (within == null) {
      return new OpenPage(List.<Snapshot>of().iterator(), 0, null);
    }
    OpenPage page = all.open(within, states, after, limit, consistency);
    Iterator<Snapshot> items =
        jobs.shown(new ResultPage<>(page.items(), false, page.next()), this::shown).items();
    return new OpenPage(items, page.size(), page.next());
  }

  @Override
  public Snapshot execution(JobId id, Instant due, Consistency consistency) {
    Job job = jobs.job(id, consistency);
    Snapshot snapshot = all.execution(id, due, consistency);
    // Check again if another job has taken over the ID in between.
    return snapshot.job() == job.number() ? shown(snapshot) : execution(id, due, consistency);
  }

  private Snapshot shown(Snapshot snapshot) {
    return snapshot.with(jobs.shown(snapshot.id(), snapshot.execution()));
  }

  @Override
  public @Nullable AttemptRequest request(Snapshot execution, int attempt) {
    return request(execution, attempt, jobs.binding());
  }

  @Override
  public @Nullable AttemptRequest request(Snapshot execution, int attempt, KeyBinding caller) {
    return all.request(execution, attempt, caller);
  }

  @Override
  public ExecutionDetails details(Snapshot execution, int attempt, KeyBinding caller) {
    return all.details(execution, attempt, jobs.binding());
  }

  @Override
  public CompletableFuture<Void> nextChange(Snapshot execution) {
    return all.nextChange(execution);
  }

  @Override
  public boolean cancel(JobId id, Instant due, @Nullable String reason, Precondition expected) {
    return all.cancel(id, due, reason, jobs.require(id, expected));
  }

  @Override
  public Statistics statistics(
      @Nullable NamespaceName namespace, Duration step, int periods, Consistency consistency) {
    jobs.requireAll();
    return all.statistics(namespace, step, periods, consistency);
  }

  @Override
  public Statistics jobStatistics(JobId id, Duration step, int periods, Consistency consistency) {
    var _ = jobs.job(id, consistency);
    return all.jobStatistics(id, step, periods, consistency);
  }

  @Override
  public TestCall test(JobSpec spec) {
    return all.test(spec);
  }

  @Override
  public HandlerStatistics handlerStatistics(
      HandlerStatistics.Filter filter, StatisticsRange range, Consistency consistency) {
    Set<String> queues = filter.queues().isEmpty() ? jobs.binding().queues() : filter.queues();
    if (queues.isEmpty()) {
      jobs.requireAll();
    }
    queues.forEach(queue -> BoundLeaseService.requireWholeQueue(jobs.binding(), queue));
    return all.handlerStatistics(
        new HandlerStatistics.Filter(filter.namespace(), queues, filter.handler()),
        range,
        consistency);
  }

  @Override
  public QueueBacklog.Emptied emptyQueue(
      QueueBacklog.Selection selection,
      @Nullable String reason,
      @Nullable Consumer<Snapshot> preview,
      BooleanSupplier hasTime) {
    BoundLeaseService.requireWholeQueue(jobs.binding(), selection.queue());
    return all.emptyQueue(selection, reason, preview, hasTime);
  }

  @Override
  public @Nullable String payload(Snapshot execution) {
    return all.payload(execution);
  }

  @Override
  public Subject subject(Snapshot execution) {
    return all.subject(execution);
  }

  @Override
  public OverviewService.Matches countOpen(
      HistoryEntry.Filter filter,
      ExecutionProgress.Kind state,
      int limit,
      BooleanSupplier hasTime) {
    HistoryEntry.Filter within = jobs.within(filter);
    return within == null
        ? new OverviewService.Matches(0, true)
        : all.countOpen(within, state, limit, hasTime);
  }

  @Override
  public OverviewService.Matches countFinished(
      HistoryEntry.Filter filter, int limit, BooleanSupplier hasTime) {
    HistoryEntry.Filter within = jobs.within(filter);
    return within == null
        ? new OverviewService.Matches(0, true)
        : all.countFinished(within, limit, hasTime);
  }

  @Override
  public ExecutionProgress.@Nullable Suspended sleep(Job job) {
    return all.sleep(job);
  }

  @Override
  public RetryEffect previewRetry(JobId id, boolean keepsSleeps, @Nullable IdempotencyKey key) {
    var _ = jobs.require(id, Precondition.none());
    return all.previewRetry(id, keepsSleeps, key);
  }

  @Override
  public ResultPage<AttemptFailure, AttemptFailure.Place> failedAttempts(
      HistoryEntry.Filter filter, Set<String> queues, AttemptFailure.Place after, int limit) {
    HistoryEntry.Filter within = jobs.within(filter);
    return within == null
        ? new ResultPage<>(List.of(), null)
        : all.failedAttempts(within, queues, after, limit);
  }

  @Override
  public RetryCounts retryCounts(@Nullable NamespaceName namespace) {
    if (!jobs.binding().labels().isEmpty()) {
      return RetryCounts.NONE;
    }
    RetryCounts counts = all.retryCounts(namespace);
    Map<String, Integer> covered = new HashMap<>(counts.byQueue());
    if (jobs.binding().isBound()) {
      covered.keySet().retainAll(jobs.binding().queues());
    }
    return new RetryCounts(covered, counts.isComplete());
  }
}
