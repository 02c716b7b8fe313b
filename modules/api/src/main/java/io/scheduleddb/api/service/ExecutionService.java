package io.scheduleddb.api.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.AttemptFailure;
import io.scheduleddb.api.delivery.CallPreview;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.store.ExecutionSeries;
import io.scheduleddb.api.store.HandlerStatistics;
import io.scheduleddb.api.store.QueueBacklog;
import io.scheduleddb.api.store.RetryCounts;
import io.scheduleddb.api.store.StatisticsRange;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Port for open executions, single executions and their statistics. Blocks and reports errors like
/// [JobService].
public interface ExecutionService {
  /// Returns the open executions that match a filter and are in one of the given states. A page can
  /// have fewer than `limit` items even if more follow.
  ///
  /// @param after the cursor from the previous page; null for the first page
  OpenPage open(
      HistoryEntry.Filter filter,
      Set<ExecutionProgress.Kind> states,
      @Nullable OpenPlace after,
      int limit,
      Consistency consistency);

  /// Counts open executions in this node's store. The count is incomplete if it has stopped at
  /// `limit`, or because `hasTime` returned false.
  OverviewService.Matches countOpen(
      HistoryEntry.Filter filter, ExecutionProgress.Kind state, int limit, BooleanSupplier hasTime);

  /// Like [#countOpen], for the outcomes of the filter.
  OverviewService.Matches countFinished(
      HistoryEntry.Filter filter, int limit, BooleanSupplier hasTime);

  /// Counts the retrying executions in this node's store, in all namespaces if `namespace` is null.
  RetryCounts retryCounts(@Nullable NamespaceName namespace);

  /// Returns the failed attempts in this node's store, newest first, including those that a retry
  /// has repaired. A page can be empty even if more follow.
  ///
  /// @param queues the attempt or its job must have one of these; empty for any. Those of the
  ///   filter apply only to the job, so they can restrict access
  ResultPage<AttemptFailure, AttemptFailure.Place> failedAttempts(
      HistoryEntry.Filter filter, Set<String> queues, AttemptFailure.Place after, int limit);

  /// What "retry now" does to a job.
  enum RetryEffect {
    STARTS_RETRY,
    ENDS_SLEEP
  }

  /// Returns the effect that "retry now" would have, or throws its refusal. For a key that was used
  /// before, returns the effect of that request.
  RetryEffect previewRetry(JobId id, boolean keepsSleeps, @Nullable IdempotencyKey key);

  /// Returns the suspension that ends first, if a job has sleeping executions and no running one.
  ExecutionProgress.@Nullable Suspended sleep(Job job);

  /// Returns an execution that is open or in the history.
  Snapshot execution(JobId id, Instant due, Consistency consistency);

  /// Returns the request of an attempt, or null if there is no such attempt or it made no call.
  ///
  /// @param attempt the attempt's number; 0 for the last recorded attempt, or else the next one
  default @Nullable AttemptRequest request(Snapshot execution, int attempt) {
    return request(execution, attempt, KeyBinding.NONE);
  }

  /// Returns the request of an attempt as a restricted key may see it.
  ///
  /// @param caller the results of predecessors that it doesn't cover are omitted from the request
  @Nullable AttemptRequest request(Snapshot execution, int attempt, KeyBinding caller);

  /// Returns the input and the output of an execution that workers or callbacks have run.
  ///
  /// @param attempt as in [#request]. That attempt's output is always included
  /// @param caller as in [#request]
  ExecutionDetails details(Snapshot execution, int attempt, KeyBinding caller);

  /// Returns a future that completes when the execution may have changed on this node. The caller
  /// must cancel it if it stops waiting.
  CompletableFuture<Void> nextChange(Snapshot execution);

  /// Cancels an open execution. If its call is in flight, the call is aborted and the execution
  /// ends soon after this method returns. One that an earlier leader may be calling stays open
  /// until the takeover, or until that call has timed out if it has a concurrency key.
  ///
  /// @return whether the execution has a lease whose holder is now asked to stop. It has a lease
  ///   but no such request if the 202 response of its call has overtaken the abort
  boolean cancel(JobId id, Instant due, @Nullable String reason, Precondition expected);

  /// Returns the calls and outcomes of a namespace, or of all namespaces if it is null, for the
  /// latest `periods` periods.
  Statistics statistics(
      @Nullable NamespaceName namespace, Duration step, int periods, Consistency consistency);

  /// Like [#statistics], for the history of one job.
  Statistics jobStatistics(JobId id, Duration step, int periods, Consistency consistency);

  /// Like [#statistics], for queues and their handlers.
  HandlerStatistics handlerStatistics(
      HandlerStatistics.Filter filter, StatisticsRange range, Consistency consistency);

  /// Cancels the waiting executions of a queue, until `hasTime` returns false. Jobs keep their
  /// schedules.
  ///
  /// @param preview if set, it receives the executions, and none is cancelled
  QueueBacklog.Emptied emptyQueue(
      QueueBacklog.Selection selection,
      @Nullable String reason,
      @Nullable Consumer<Snapshot> preview,
      BooleanSupplier hasTime);

  /// Returns the JSON payload of an execution's latest attempt, or else of its first. Returns null
  /// if there is none.
  @Nullable String payload(Snapshot execution);

  /// Returns what identifies an execution in a list.
  Subject subject(Snapshot execution);

  /// The fields of an execution's job. Each is null if the job lacks it or has been deleted.
  ///
  /// @param queue a local name
  /// @param host the receiver of its calls
  record Subject(
      @Nullable String name,
      @Nullable String queue,
      @Nullable String handler,
      @Nullable String host,
      @Nullable String concurrencyKey,
      @Nullable String uniqueKey,
      @Nullable ParentLink parent) {}

  /// Makes the call of an admitted job once, without storing anything, and waits for its result.
  TestCall test(JobSpec spec);

  /// An execution at one moment.
  ///
  /// @param job the job's number
  /// @param open null if the execution has finished
  record Snapshot(long job, JobId id, Execution execution, @Nullable Open open) {
    /// Returns a copy with the given execution.
    public Snapshot with(Execution other) {
      return new Snapshot(job, id, other, open);
    }
  }

  /// The state of an open execution.
  ///
  /// @param attemptsLimit the number of its last possible attempt; 0 in lists
  record Open(SlotEntry entry, ExecutionProgress progress, int attemptsLimit) {}

  /// @param items the executions, which are loaded lazily
  /// @param size the maximum number of items
  /// @param next the cursor for the next page; null at the end
  record OpenPage(Iterator<Snapshot> items, int size, @Nullable OpenPlace next) {}

  /// The parts of the list of open executions, in their order.
  enum Section {
    /// The start time has come.
    DUE,
    /// A retry starts in the future.
    BACKOFF,
    /// There is no start time.
    UNTIMED
  }

  /// A cursor into the list of open executions. Only the key of `after` matters.
  record OpenPlace(Section section, SlotEntry after) {}

  /// The request of an attempt.
  ///
  /// @param recorded false if the attempt is in flight or yet to start
  /// @param jobChanged whether the job's request was edited after the attempt
  /// @param certain false if the request that was sent may have been different
  record AttemptRequest(
      int attempt, boolean recorded, CallPreview call, boolean jobChanged, boolean certain) {}

  /// @param complete false if the history was too long to be counted completely
  record Statistics(ExecutionSeries series, boolean complete) {}

  /// The result of a test call.
  record TestCall(String executionId, CallPreview call, Attempt.Result result) {}
}
