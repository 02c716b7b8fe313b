package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Entries that wait for their start time, in due order. Their jobs are cached within a byte
/// budget; jobs that don't fit are read again when they are due.
final class DueQueue {
  /// The size of a typical job: a URL and a few short fields.
  private static final int TYPICAL_JOB_BYTES = 256;

  private final long maxBytes;
  private final TreeMap<SlotEntry, Waiting> waiting = new TreeMap<>();
  private long bytes;

  /// An entry with its job, or with null if the job must be read again.
  record Waiting(SlotEntry entry, @Nullable Job job) {}

  DueQueue(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /// Returns the number of bytes by which a job exceeds the typical size.
  static int bytes(Job job) {
    return Math.max(0, job.spec().length() - TYPICAL_JOB_BYTES);
  }

  void add(SlotEntry entry, @Nullable Job job) {
    boolean fits = job != null && bytes + bytes(job) <= maxBytes;
    waiting.put(entry, new Waiting(entry, fits ? job : null));
    if (job != null && fits) {
      bytes += bytes(job);
    }
  }

  /// Removes and returns the first entry if it is due at `now`; otherwise returns null.
  @Nullable Waiting poll(Instant now) {
    if (!isDue(now)) {
      return null;
    }
    Map.Entry<SlotEntry, Waiting> first = waiting.pollFirstEntry();
    forget(first.getValue());
    return first.getValue();
  }

  /// Returns whether at least `count` entries are due at `now`.
  boolean hasDue(int count, Instant now) {
    return waiting.size() >= count
        && waiting.keySet().stream()
            .skip(count - 1L)
            .limit(1)
            .noneMatch(it -> it.at().isAfter(now));
  }

  /// Returns whether the first entry is due at `now`.
  boolean isDue(Instant now) {
    return !waiting.isEmpty() && !waiting.firstKey().at().isAfter(now);
  }

  boolean remove(SlotEntry entry) {
    Waiting removed = waiting.remove(entry);
    if (removed != null) {
      forget(removed);
    }
    return removed != null;
  }

  private void forget(Waiting gone) {
    if (gone.job() != null) {
      bytes -= bytes(gone.job());
    }
  }

  /// Discards the cached job of an entry, so that it is read again when the entry is due.
  void refresh(SlotEntry entry) {
    if (remove(entry)) {
      waiting.put(entry, new Waiting(entry, null));
    }
  }

  /// Returns the earliest start time, or null if the queue is empty.
  @Nullable Instant first() {
    return waiting.isEmpty() ? null : waiting.firstKey().at();
  }

  int size() {
    return waiting.size();
  }

  void clear() {
    waiting.clear();
    bytes = 0;
  }
}
