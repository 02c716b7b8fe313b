package io.scheduleddb.cli.job;

import io.scheduleddb.cli.terminal.SourceValue;
import jakarta.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// The jobs that remain to be sent. Batches start at the server's maximum size. If the namespace is
/// rate-limited, they shrink to a size that it is likely to accept.
final class BatchQueue {
  private static final int MAX_BATCH_SIZE = 10_000;
  private static final int MIN_BATCH_SIZE = 10;

  /// Sending stops after this many consecutive batches were rejected entirely. In that case, either
  /// the quota is not a rate limit, or the rate is so low that waiting would take too long.
  private static final int MAX_REJECTED_BATCHES = 10;

  private final Deque<Item> remaining = new ArrayDeque<>();
  private int size = MAX_BATCH_SIZE;
  private int rejectedBatches;

  /// @param source the job in its file, before the options were applied
  record Item(SourceValue source, JsonObject job) {}

  BatchQueue(List<Item> jobs) {
    remaining.addAll(jobs);
  }

  boolean isEmpty() {
    return remaining.isEmpty();
  }

  int count() {
    return remaining.size();
  }

  List<Item> next() {
    List<Item> batch = new ArrayList<>();
    while (batch.size() < size && !remaining.isEmpty()) {
      batch.add(remaining.remove());
    }
    return batch;
  }

  /// Requeues the jobs that were throttled, and adjusts the batch size.
  ///
  /// @param sent the size of the batch
  /// @return whether to continue
  boolean requeue(List<Item> throttled, int sent) {
    throttled.reversed().forEach(remaining::addFirst);
    int accepted = sent - throttled.size();
    size =
        throttled.isEmpty()
            ? Math.min(MAX_BATCH_SIZE, 2 * size)
            : Math.clamp(2L * accepted, MIN_BATCH_SIZE, MAX_BATCH_SIZE);
    rejectedBatches = accepted == 0 ? rejectedBatches + 1 : 0;
    return rejectedBatches < MAX_REJECTED_BATCHES;
  }
}
