package io.scheduleddb.storage;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.PurgeStage;
import io.scheduleddb.api.log.HistoryCommand.Recorded;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.storage.table.EarlyPurgeTable;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads the state of early purging through the reader pool.
record EarlyPurgeReader(SqliteJobStore store) implements EarlyPurgeStore.Reader {
  private <T extends @Nullable Object> T read(Function<EarlyPurgeTable, T> query) {
    return store.query(session -> query.apply(new EarlyPurgeTable(session)));
  }

  @Override
  public boolean isNewCluster() {
    return read(EarlyPurgeTable::isNewCluster);
  }

  @Override
  public @Nullable Instant purgedThrough(JobId id) {
    return this.<@Nullable Instant>read(table -> table.purgedThrough(id));
  }

  @Override
  public EarlyPurgeStore.Scan scan(
      PurgeStage stage,
      NamespaceName namespace,
      @Nullable Recorded after,
      Instant before,
      int limit) {
    return read(table -> table.scan(stage, namespace, after, before, limit));
  }

  @Override
  public List<String> queuesWithRetention() {
    return read(EarlyPurgeTable::queuesWithRetention);
  }

  @Override
  public EarlyPurgeStore.Scan scanQueue(
      String queue, @Nullable Recorded after, Instant before, Instant now, int limit) {
    return read(table -> table.scanQueue(queue, after, before, now, limit));
  }
}
