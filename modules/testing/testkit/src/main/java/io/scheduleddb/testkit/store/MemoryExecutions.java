package io.scheduleddb.testkit.store;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.testkit.store.Tables.Ending;
import io.scheduleddb.testkit.store.Tables.ExecutionKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Assembles a job's executions from its attempts, its outcomes and its open entries.
final class MemoryExecutions {
  private MemoryExecutions() {}

  /// Returns up to `limit` executions that are due before `before`, newest first.
  static List<Execution> of(Tables tables, long job, @Nullable Instant before, int limit) {
    if (!tables.jobs.containsKey(job)) {
      return List.of();
    }
    Instant end = before == null ? Instant.MAX : before.minusMillis(1);
    // Only the newest `limit` executions of each table can be in the result.
    NavigableMap<Instant, List<Attempt>> newest = newestAttempts(tables, job, end, limit);
    ExecutionKey last = new ExecutionKey(job, end);
    Iterator<ExecutionKey> ended =
        Tables.of(job, tables.history).headMap(last, true).descendingKeySet().iterator();
    for (int i = 0; i < limit && ended.hasNext(); i++) {
      newest.putIfAbsent(ended.next().due(), List.of());
    }
    for (SlotEntry entry : Tables.of(job, tables.pending).headMap(last, true).values()) {
      if (entry.cause().origin().isRedeliveryOrBackfill()
          || tables.dependencies.text(job, entry.due(), ExecutionNote.STEPS) != null) {
        newest.putIfAbsent(entry.due(), List.of());
      }
    }
    return newest.descendingMap().entrySet().stream()
        .limit(limit)
        .map(each -> execution(tables, job, each.getKey(), each.getValue()))
        .toList();
  }

  /// Returns the attempts of a job's newest `limit` executions up to `end`, by due time.
  private static NavigableMap<Instant, List<Attempt>> newestAttempts(
      Tables tables, long job, Instant end, int limit) {
    NavigableMap<Instant, List<Attempt>> newest = new TreeMap<>();
    for (var each : tables.attempts(job, Instant.MIN, end).descendingMap().entrySet()) {
      Instant due = each.getKey().execution().due();
      if (newest.size() == limit && !newest.containsKey(due)) {
        break;
      }
      newest.computeIfAbsent(due, _ -> new ArrayList<>()).addFirst(each.getValue());
    }
    return newest;
  }

  static Execution execution(Tables tables, long job, Instant due, List<Attempt> attempts) {
    ExecutionKey execution = new ExecutionKey(job, due);
    Ending ending = tables.history.get(execution);
    if (ending != null) {
      return new Execution(
          due, ending.outcome(), ending.recordedAt(), ending.reason(), attempts, ending.origin());
    }
    SlotEntry open = tables.pending.get(execution);
    SlotEntry.Origin origin = open == null ? SlotEntry.Origin.SCHEDULED : open.cause().origin();
    return new Execution(due, null, null, null, attempts, origin);
  }
}
