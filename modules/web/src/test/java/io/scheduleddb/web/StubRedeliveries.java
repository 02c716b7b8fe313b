package io.scheduleddb.web;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.LedgerEntry;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.RedeliveryService;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Records requests, and returns a page with one execution and always a next page.
public record StubRedeliveries(InMemoryScheduling scheduling, List<Object> asked)
    implements RedeliveryService {
  private static final Instant NOW = InMemoryScheduling.NOW;
  private static final LedgerEntry FAILED =
      new LedgerEntry(
          7,
          new JobId("a"),
          new Execution(NOW, Outcome.FAILED, NOW.plusSeconds(1), "why", List.of()));

  public StubRedeliveries(InMemoryScheduling scheduling) {
    this(scheduling, new ArrayList<>());
  }

  /// Returns the last request.
  Object last() {
    return asked.getLast();
  }

  @Override
  public Reply.Placed redeliver(
      JobId id,
      Instant due,
      @Nullable String reason,
      @Nullable IdempotencyKey key,
      Precondition expected) {
    asked.add(due + " " + reason + " " + (key == null ? "" : key.value()) + " " + expected);
    return new Reply.Placed(scheduling.job(id, Consistency.LOCAL), due, Origin.REDELIVERED);
  }

  @Override
  public ResultPage<LedgerEntry, LedgerEntry.Place> settled(
      LedgerEntry.Filter filter,
      LedgerEntry.@Nullable Place after,
      int limit,
      Consistency consistency) {
    asked.add(filter);
    asked.add(after == null ? "first " + limit : after);
    return new ResultPage<>(List.of(FAILED), FAILED.place());
  }

  @Override
  public Redelivered redeliver(
      LedgerEntry.Filter filter,
      LedgerEntry.@Nullable Place after,
      int limit,
      @Nullable String reason) {
    asked.add(filter);
    asked.add(limit + " " + reason);
    return new Redelivered(3, 1, FAILED.place());
  }

  @Override
  public Backfilled backfill(JobId id, Backfill backfill, Precondition expected) {
    asked.add(backfill);
    return new Backfilled(5, 2, NOW);
  }

  @Override
  public Plan plan(JobId id, Backfill backfill) {
    asked.add(backfill);
    return new Plan(new Backfilled(1, 0, null), List.of(NOW));
  }
}
