package io.scheduleddb.api.service;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Port for redelivery and backfill. Blocks and reports errors like [JobService].
public interface RedeliveryService {

  /// Redelivers a finished execution under the same webhook-id.
  ///
  /// @param due its scheduled time
  Reply.Placed redeliver(
      JobId id,
      Instant due,
      RedeliveryOptions options,
      @Nullable IdempotencyKey key,
      Precondition expected);

  /// Returns the finished executions that match the filter, most recently recorded first.
  ///
  /// @param after the cursor from the previous page; null for the first page
  ResultPage<HistoryEntry, HistoryEntry.Place> settled(
      HistoryEntry.Filter filter,
      HistoryEntry.@Nullable Place after,
      int limit,
      Consistency consistency);

  /// Redelivers one page of the executions that [#settled] returns.
  Redelivered redeliver(
      HistoryEntry.Filter filter,
      HistoryEntry.@Nullable Place after,
      int limit,
      RedeliveryOptions options);

  /// Returns what the redelivery of one page would do, without doing it.
  ///
  /// @param taken receives the executions that it would take
  Redelivered preview(
      HistoryEntry.Filter filter,
      HistoryEntry.@Nullable Place after,
      int limit,
      RedeliveryOptions options,
      Consumer<ExecutionService.Snapshot> taken);

  /// Returns a test for whether one bulk redelivery would take a finished execution that matches
  /// its filter. The test has state, because only the first execution of a one-time job is taken.
  Predicate<ExecutionService.Snapshot> newSelection(HistoryEntry.Filter filter);

  /// Delivers a job's scheduled times in a past range, oldest first.
  Backfilled backfill(JobId id, Backfill backfill, Precondition expected);

  /// Returns what [#backfill] would do, without doing it.
  Plan plan(JobId id, Backfill backfill);

  /// The result of redelivering one page.
  ///
  /// @param taken the number of executions that are redelivered
  /// @param left the number skipped because the execution or its job changed in the meantime
  /// @param completedSince how many of those belong to one-time jobs that have completed since, or
  ///   have another open or pending execution
  /// @param paused how many of those taken wait until their job is resumed
  /// @param next the cursor for the next page; null at the end
  record Redelivered(
      int taken, int left, int completedSince, int paused, HistoryEntry.@Nullable Place next) {}

  /// A request to deliver a past time range.
  ///
  /// @param from the start of the range (inclusive)
  /// @param to the end of the range (exclusive); not in the future
  /// @param overlap [Overlap#QUEUE] to deliver sequentially, [Overlap#ALLOW] to deliver
  ///   concurrently, or null for the job's policy
  /// @param again whether to include times that were already delivered
  record Backfill(
      Instant from,
      Instant to,
      @Nullable Overlap overlap,
      boolean again,
      @Nullable String reason,
      boolean includesDependents) {
    /// The maximum number of scheduled times per request.
    public static final int MOST = 10_000;

    /// Creates a request that doesn't repeat the finished executions of dependent jobs.
    public Backfill(
        Instant from,
        Instant to,
        @Nullable Overlap overlap,
        boolean again,
        @Nullable String reason) {
      this(from, to, overlap, again, reason, false);
    }
  }

  /// The result of a backfill.
  ///
  /// @param taken the number of scheduled times that are delivered
  /// @param left the number skipped because they were already delivered or the regular schedule
  ///   will deliver them
  /// @param next the first scheduled time beyond the limit of one request; null if the range is
  ///   complete
  record Backfilled(int taken, int left, @Nullable Instant next) {}

  /// The result of a backfill dry run.
  ///
  /// @param first the first scheduled times that would be delivered
  record Plan(Backfilled backfilled, List<Instant> first) {
    public Plan {
      first = List.copyOf(first);
    }
  }
}
