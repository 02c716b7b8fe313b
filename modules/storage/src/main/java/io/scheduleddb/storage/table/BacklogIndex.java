package io.scheduleddb.storage.table;

import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.store.OpenExecutions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;

/// Lets the writer find the few timed entries of a job that has thousands of waiting ones, without
/// a scan for each command. An index in SQLite would slow down every job, so this one is kept in
/// memory for the last few such jobs. It never changes a query's result.
public final class BacklogIndex {
  /// With fewer open executions, a scan is cheap.
  private static final int MIN_BACKLOG = 64;

  private static final int MAX_JOBS = 8;

  private final SlotTable slots;

  /// The scheduled times of each job's timed entries, in epoch milliseconds. The least recently
  /// queried job is first.
  private final SequencedMap<Long, NavigableSet<Long>> timed = new LinkedHashMap<>();

  public BacklogIndex(SlotTable slots) {
    this.slots = slots;
  }

  public void added(SlotEntry entry) {
    NavigableSet<Long> dues = timed.get(entry.job());
    if (dues != null && entry.state() instanceof Timed) {
      dues.add(entry.due().toEpochMilli());
    }
  }

  public void removed(SlotEntry entry) {
    NavigableSet<Long> dues = timed.get(entry.job());
    if (dues != null) {
      dues.remove(entry.due().toEpochMilli());
    }
  }

  public void forget(long job) {
    timed.remove(job);
  }

  /// Clears the index after a rollback.
  public void forgetAll() {
    timed.clear();
  }

  /// Implements [OpenExecutions.Source].
  public List<SlotEntry> entries(long job, OpenExecutions.Filter filter, int limit) {
    boolean skipsEntries =
        !filter.starts().isEmpty()
            && !filter.due().isEmpty()
            && filter.states().size() < Untimed.values().length;
    if (!skipsEntries
        || !(timed.containsKey(job) || slots.hasEntries(job, Long.MAX_VALUE, MIN_BACKLOG))) {
      return slots.entries(job, filter, limit);
    }
    List<SlotEntry> found = new ArrayList<>();
    for (long due : timedOf(job).subSet(filter.due().first(), true, filter.due().last(), true)) {
      if (found.size() == limit) {
        break;
      }
      found.addAll(
          slots.entries(
              job,
              new OpenExecutions.Filter(
                  new OpenExecutions.Range(due, due),
                  filter.starts(),
                  Set.of(),
                  filter.regularOnly()),
              1));
    }
    found.addAll(slots.untimed(job, filter, limit));
    return found.stream().sorted(Comparator.comparing(SlotEntry::due)).limit(limit).toList();
  }

  private NavigableSet<Long> timedOf(long job) {
    NavigableSet<Long> dues =
        Objects.requireNonNullElseGet(timed.get(job), () -> new TreeSet<>(slots.timedDues(job)));
    timed.putLast(job, dues);
    if (timed.size() > MAX_JOBS) {
      var _ = timed.pollFirstEntry();
    }
    return dues;
  }
}
