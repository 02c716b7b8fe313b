package io.scheduleddb.web.binding;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.RedeliveryService;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A [RedeliveryService] for a key that is restricted to some jobs or must not see credentials.
record BoundRedeliveryService(BoundJobs jobs, RedeliveryService all) implements RedeliveryService {
  @Override
  public Reply.Placed redeliver(
      JobId id,
      Instant due,
      RedeliveryOptions options,
      @Nullable IdempotencyKey key,
      Precondition expected) {
    require(options);
    return jobs.hidingHolder(
        () -> all.redeliver(id, due, options, key, jobs.require(id, expected)));
  }

  @Override
  public ResultPage<HistoryEntry, HistoryEntry.Place> settled(
      HistoryEntry.Filter filter,
      HistoryEntry.@Nullable Place after,
      int limit,
      Consistency consistency) {
    HistoryEntry.Filter within = jobs.within(filter);
    return within == null
        ? new ResultPage<>(List.of(), null)
        : jobs.shown(
            all.settled(within, after, limit, consistency),
            each -> each.with(jobs.shown(each.id(), each.execution())));
  }

  @Override
  public Redelivered redeliver(
      HistoryEntry.Filter filter,
      HistoryEntry.@Nullable Place after,
      int limit,
      RedeliveryOptions options) {
    require(options);
    HistoryEntry.Filter within = jobs.within(filter);
    return within == null
        ? new Redelivered(0, 0, 0, 0, null)
        : all.redeliver(within, after, limit, options);
  }

  @Override
  public Backfilled backfill(JobId id, Backfill backfill, Precondition expected) {
    require(backfill);
    return all.backfill(id, backfill, jobs.require(id, expected));
  }

  @Override
  public Plan plan(JobId id, Backfill backfill) {
    jobs.require(id);
    require(backfill);
    return all.plan(id, backfill);
  }

  @Override
  public Redelivered preview(
      HistoryEntry.Filter filter,
      HistoryEntry.@Nullable Place after,
      int limit,
      RedeliveryOptions options,
      Consumer<ExecutionService.Snapshot> taken) {
    require(options);
    HistoryEntry.Filter within = jobs.within(filter);
    return within == null
        ? new Redelivered(0, 0, 0, 0, null)
        : all.preview(within, after, limit, options, taken);
  }

  @Override
  public Predicate<ExecutionService.Snapshot> newSelection(HistoryEntry.Filter filter) {
    return all.newSelection(filter);
  }

  private void require(Backfill backfill) {
    if (backfill.includesDependents()) {
      jobs.requireAll("include_dependents can repeat others");
    }
  }

  private void require(RedeliveryOptions options) {
    if (options.includesDependents()) {
      jobs.requireAll("include_dependents can repeat others");
    }
    if (options.steps() == RedeliveryOptions.Steps.REDELIVER_CHILDREN) {
      jobs.requireAll(
          "failed_children can repeat others; redeliver them with the filter parent instead");
    }
  }
}
