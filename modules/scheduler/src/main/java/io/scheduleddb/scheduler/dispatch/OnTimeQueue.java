package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// What is on time, and waits for its instant or to be judged. After a burst, what is due behind it
/// is read ahead, and goes in turns with the burst: thousands that are due at one instant hold up
/// nobody else.
final class OnTimeQueue {
  private final DueQueue inOrder;
  private final DueQueue ahead;
  private boolean aheadNext;

  OnTimeQueue(long maxBytes) {
    inOrder = new DueQueue(maxBytes);
    ahead = new DueQueue(maxBytes);
  }

  /// Those that were read in the order in which they are due.
  DueQueue inOrder() {
    return inOrder;
  }

  /// Those that were read ahead.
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

  boolean hasDue(int many, Instant now) {
    return inOrder.hasDue(many, now) || ahead.hasDue(many, now);
  }

  void remove(SlotEntry entry) {
    inOrder.remove(entry);
    ahead.remove(entry);
  }

  void refresh(SlotEntry entry) {
    inOrder.refresh(entry);
    ahead.refresh(entry);
  }

  /// The earliest instant waited for; null when nothing waits.
  @Nullable Instant first() {
    return DispatchEntries.earliest(inOrder.first(), ahead.first());
  }

  void clear() {
    inOrder.clear();
    ahead.clear();
  }
}
