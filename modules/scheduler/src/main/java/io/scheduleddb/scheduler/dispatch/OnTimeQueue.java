package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// On-time entries that wait for their start time or for evaluation. During a burst, later entries
/// are read ahead and take turns with the burst's entries, so thousands of jobs that are due at one
/// instant don't delay other jobs.
final class OnTimeQueue {
  private final DueQueue inOrder;
  private final DueQueue ahead;
  private boolean aheadNext;

  OnTimeQueue(long maxBytes) {
    inOrder = new DueQueue(maxBytes);
    ahead = new DueQueue(maxBytes);
  }

  /// Returns the entries that were read in due order.
  DueQueue inOrder() {
    return inOrder;
  }

  /// Returns the entries that were read ahead.
  DueQueue ahead() {
    return ahead;
  }

  void add(SlotEntry entry, @Nullable Job job) {
    inOrder.add(entry, job);
  }

  DueQueue.@Nullable Waiting poll(Instant now) {
    aheadNext = !aheadNext;
    DueQueue.Waiting next = (aheadNext ? ahead : inOrder).poll(now);
    return next == null ? (aheadNext ? inOrder : ahead).poll(now) : next;
  }

  boolean isDue(Instant now) {
    return inOrder.isDue(now) || ahead.isDue(now);
  }

  boolean hasDue(int count, Instant now) {
    return inOrder.hasDue(count, now) || ahead.hasDue(count, now);
  }

  void remove(SlotEntry entry) {
    inOrder.remove(entry);
    ahead.remove(entry);
  }

  void refresh(SlotEntry entry) {
    inOrder.refresh(entry);
    ahead.refresh(entry);
  }

  /// Returns the earliest start time, or null if the queue is empty.
  @Nullable Instant first() {
    return DispatchEntries.earliest(inOrder.first(), ahead.first());
  }

  void clear() {
    inOrder.clear();
    ahead.clear();
  }
}
