package io.scheduleddb.storage;

import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.store.RecordUsageStore.Kind;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.AuditTable;
import io.scheduleddb.storage.table.UnfinishedWork;
import io.scheduleddb.storage.table.UsageTable;
import java.util.Objects;

/// Estimates of what takes the space in a store, in bytes.
///
/// @param history excludes `steps`
public record StoreContents(
    long unfinishedJobs,
    long finishedJobs,
    long steps,
    long history,
    long audit,
    long idempotencyKeys,
    long purgeMarks) {
  public static final StoreContents UNKNOWN = new StoreContents(0, 0, 0, 0, 0, 0, 0);

  /// Measures a store. Takes time proportional to the number of its rows.
  static StoreContents of(Session session) {
    UsageTable usage = new UsageTable(session);
    UnfinishedWork work = new UnfinishedWork(session);
    long unfinished = work.jobBytes();
    long steps = work.stepBytes();
    return new StoreContents(
        unfinished,
        usage.total(Usage.Kind.JOBS) - unfinished,
        steps,
        usage.total(Usage.Kind.HISTORY) - steps,
        new AuditTable(session).count() * Kind.AUDIT_RECORD.typicalBytes(),
        rows("idempotency_key", session) * Kind.IDEMPOTENCY_KEY.typicalBytes(),
        (rows("purge_mark", session) + rows("retry_mark", session))
            * Kind.PURGE_MARK.typicalBytes());
  }

  private static long rows(String table, Session session) {
    return Objects.requireNonNull(session.sql("SELECT count(*) FROM " + table).first(Row::number));
  }
}
