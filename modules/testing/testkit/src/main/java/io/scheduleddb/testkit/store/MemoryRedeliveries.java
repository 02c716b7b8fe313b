package io.scheduleddb.testkit.store;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.store.RedeliveryStore;
import io.scheduleddb.testkit.store.Tables.Ending;
import io.scheduleddb.testkit.store.Tables.ExecutionKey;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The redelivery and backfill entries of one transaction.
record MemoryRedeliveries(Tables tables, MemoryWriter writer) implements RedeliveryStore {
  @Override
  public @Nullable Instant recordedAt(long job, Instant due) {
    Ending ending = tables.history.get(new ExecutionKey(job, due));
    return ending == null ? null : ending.recordedAt();
  }

  @Override
  public int reopen(long job, Instant due) {
    writer.set(tables.history, new ExecutionKey(job, due), null);
    var attempts = tables.attempts(job, due, due);
    return attempts.isEmpty() ? 0 : attempts.lastKey().number();
  }

  private Stream<SlotEntry> entries(long job) {
    return Tables.of(job, tables.pending).values().stream()
        .filter(entry -> entry.cause().origin().isRedeliveryOrBackfill());
  }

  @Override
  public int count(long job, int limit) {
    return (int) entries(job).limit(limit).count();
  }

  @Override
  public List<SlotEntry> started(long job) {
    return entries(job).filter(entry -> entry.state() != PARKED).sorted().toList();
  }

  @Override
  public @Nullable SlotEntry waiting(long job) {
    return entries(job).filter(entry -> entry.state() == PARKED).findFirst().orElse(null);
  }

  @Override
  public boolean hasCompletedSince(long job, Instant due) {
    return hasCompletedSince(tables, job, due);
  }

  static boolean hasCompletedSince(Tables tables, long job, Instant due) {
    Ending own = tables.history.get(new ExecutionKey(job, due));
    return Tables.of(job, tables.history).descendingMap().entrySet().stream()
        .limit(RECENT_EXECUTIONS)
        .filter(each -> each.getValue().outcome() == Outcome.COMPLETED)
        .anyMatch(each ->
            each.getKey().due().isAfter(due)
                || (own != null && each.getValue().recordedAt().isAfter(own.recordedAt())));
  }

  static List<Instant> completedAfter(Tables tables, long job, Instant after, int limit) {
    return Tables.of(job, tables.history).entrySet().stream()
        .filter(each -> each.getKey().due().isAfter(after))
        .limit(limit)
        .filter(each -> each.getValue().outcome() == Outcome.COMPLETED)
        .map(each -> each.getKey().due())
        .toList();
  }
}
