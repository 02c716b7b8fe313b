package io.scheduleddb.storage.table;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Counts the slot entries of one namespace. A small namespace's entries are read by job and
/// sorted, so that their cost doesn't depend on other namespaces. For a large one, the slots are
/// scanned. If it has nearly all entries, it is faster to count every entry without reading its
/// job, and to subtract those of the other namespaces.
public final class NamespaceSlots {
  private static final int MAX_SORTED = 50_000;
  private static final int MAX_SUBTRACTED = 10_000;

  /// The maximum number of slots for [#ALL_JOBS], which seeks each slot separately.
  private static final int MAX_SEEKS = 20_000;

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

  private static final String ALL_JOBS =
      """
      WITH RECURSIVE used (slot) AS (
        SELECT min(slot) FROM slot_entry WHERE slot >= ?1
        UNION ALL
        SELECT (SELECT min(slot) FROM slot_entry WHERE slot > used.slot) FROM used WHERE slot < ?2)
      SELECT slot, (SELECT count(*) FROM slot_entry WHERE slot = used.slot) FROM used
      WHERE slot <= ?2\
      """;

  private NamespaceSlots() {}

  /// Implements [io.scheduleddb.api.store.OpenExecutionStore#slots].
  public static List<JobStore.SlotLoad> loads(
      Session session, NamespaceName namespace, long first, long to, int limit) {
    long from = Math.max(0, first); // Slot -1 has the rows without an entry.

    JobNumbers jobs = JobNumbers.of(namespace, session);
    if (!hasMoreThan(session, jobs, MAX_SORTED)) {
      return query(session, BY_JOB, jobs, from, to, limit);
    }
    List<JobNumbers> others =
        List.of(
            new JobNumbers(0, jobs.first() - 1), new JobNumbers(jobs.last() + 1, Long.MAX_VALUE));
    if (from <= to - Math.min(limit, MAX_SEEKS)
        || others.stream().anyMatch(range -> hasMoreThan(session, range, MAX_SUBTRACTED))) {
      return query(session, BY_SLOT, jobs, from, to, limit);
    }
    Map<Long, Long> counts = new TreeMap<>();
    session
        .sql(ALL_JOBS)
        .number(from)
        .number(to)
        .all(NamespaceSlots::read)
        .forEach(load -> counts.put(load.slot(), load.entries()));
    for (JobNumbers range : others) {
      query(session, BY_JOB, range, from, to, limit)
          .forEach(load -> counts.merge(load.slot(), -load.entries(), Long::sum));
    }
    // The queries are separate transactions, so a difference can be negative.
    return counts.entrySet().stream()
        .filter(count -> count.getValue() > 0)
        .map(count -> new JobStore.SlotLoad(count.getKey(), count.getValue()))
        .toList();
  }

  private static boolean hasMoreThan(Session session, JobNumbers jobs, int entries) {
    return session
            .sql(IS_LARGE)
            .number(jobs.first())
            .number(jobs.last())
            .number(entries)
            .first(Row::number)
        != null;
  }

  private static List<JobStore.SlotLoad> query(
      Session session, String sql, JobNumbers jobs, long from, long to, int limit) {
    return session
        .sql(sql)
        .number(jobs.first())
        .number(jobs.last())
        .number(from)
        .number(to)
        .number(limit)
        .all(NamespaceSlots::read);
  }

  private static JobStore.SlotLoad read(Row row) {
    return new JobStore.SlotLoad(row.number(), row.number());
  }
}
