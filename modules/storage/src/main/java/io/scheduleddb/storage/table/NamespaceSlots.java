package io.scheduleddb.storage.table;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.util.List;

/// Counts the slot entries of one namespace. A small namespace's entries are read by job and
/// sorted, so that their cost doesn't depend on other namespaces. For a large one, the slots are
/// scanned.
public final class NamespaceSlots {
  private static final int MAX_SORTED = 50_000;

  private static final String IS_LARGE =
      "SELECT 1 FROM slot_entry WHERE job BETWEEN ? AND ? LIMIT 1 OFFSET ?";
  private static final String BY_JOB =
      """
      SELECT slot, count(*) FROM slot_entry INDEXED BY slot_entry_by_occurrence
      WHERE job BETWEEN ? AND ? AND slot BETWEEN ? AND ? GROUP BY slot ORDER BY slot LIMIT ?\
      """;
  private static final String BY_SLOT =
      """
      SELECT slot, count(*) FROM slot_entry
      WHERE +job BETWEEN ? AND ? AND slot BETWEEN ? AND ? GROUP BY slot ORDER BY slot LIMIT ?\
      """;

  private NamespaceSlots() {}

  /// Implements [io.scheduleddb.api.store.OpenExecutionStore#slots].
  public static List<JobStore.SlotLoad> loads(
      Session session, NamespaceName namespace, long from, long to, int limit) {
    JobNumbers jobs = JobNumbers.of(namespace, session);
    boolean isLarge =
        session
                .sql(IS_LARGE)
                .number(jobs.first())
                .number(jobs.last())
                .number(MAX_SORTED)
                .first(Row::number)
            != null;
    return session
        .sql(isLarge ? BY_SLOT : BY_JOB)
        .number(jobs.first())
        .number(jobs.last())
        .number(from)
        .number(to)
        .number(limit)
        .all(row -> new JobStore.SlotLoad(row.number(), row.number()));
  }
}
