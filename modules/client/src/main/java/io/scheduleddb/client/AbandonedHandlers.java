package io.scheduleddb.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The handlers of one pool that ignore their stop signal. A limited number of them run without a
 * slot. The others keep theirs, which bounds the number of threads.
 */
final class AbandonedHandlers {
  /** A job with this many abandoned handlers gets no further one. */
  private static final int MAX_PER_JOB = 3;

  /** With this margin, one job stays below the limit even if it hangs in all slots at once. */
  private static final int MARGIN = 10;

  private final int concurrency;
  private final Map<LeaseState, AbandonedHandler> handlers = new LinkedHashMap<>();

  AbandonedHandlers(int concurrency) {
    this.concurrency = concurrency;
  }

  /** Adds a handler, and returns whether that frees a slot. */
  synchronized boolean add(LeaseState state, AbandonedHandler handler) {
    handlers.put(state, handler);
    return occupiedSlots() == 0;
  }

  /** Records the end of any handler, and returns whether that frees a slot. */
  synchronized boolean remove(LeaseState state) {
    boolean wasOverLimit = occupiedSlots() > 0;
    return handlers.remove(state) == null || wasOverLimit;
  }

  private int occupiedSlots() {
    return Math.max(0, Math.max(0, handlers.size() - MARGIN) - concurrency);
  }

  synchronized boolean occupyAllSlots() {
    return occupiedSlots() >= concurrency;
  }

  /** Returns the job's oldest abandoned handler if the job is at its limit, and otherwise null. */
  synchronized @Nullable LeaseState blocking(String jobId) {
    if (handlers.size() < MAX_PER_JOB) {
      return null;
    }
    List<LeaseState> ofJob =
        handlers.entrySet().stream()
            .filter(each -> each.getValue().jobId().equals(jobId))
            .map(Map.Entry::getKey)
            .toList();
    return ofJob.size() < MAX_PER_JOB ? null : ofJob.get(0);
  }

  synchronized int count() {
    return handlers.size();
  }

  synchronized List<AbandonedHandler> list() {
    return List.copyOf(handlers.values());
  }
}
