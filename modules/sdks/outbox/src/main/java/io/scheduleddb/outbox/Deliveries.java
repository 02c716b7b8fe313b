package io.scheduleddb.outbox;

import io.scheduleddb.client.Job;
import io.scheduleddb.client.JsonObject;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * Records the outcome of rows for the handles of this process. Thread-safe.
 *
 * <p>Only the response to a row's request names the job that holds its unique key. A relay that
 * finds such a duplicate among the rows of another process therefore leaves it in the table for a
 * while. The writer's relay repeats the request, and gets the same response.
 */
final class Deliveries {
  /** Rows that are rolled back or sent elsewhere are forgotten only through this limit. */
  private static final int MAX_ROWS = 10_000;

  private static final Duration WAIT_FOR_WRITER = Duration.ofSeconds(10);

  private final Map<String, Delivery> ownByKey = new LinkedHashMap<>();
  private final Map<String, Long> foreignSinceNanos = new LinkedHashMap<>();
  private final Map<String, Delivery> provisionalByJobId = new LinkedHashMap<>();
  private final Map<Thread, Delivery> lastByWriter = new WeakHashMap<>();

  /** A row that this process has written. */
  static final class Delivery {
    final String jobId;
    final String key;
    final boolean hasGeneratedId;
    final boolean hasUniqueKey;

    /** Null until this process has sent the row. */
    volatile @Nullable Receipt receipt;

    /** Opens when the relay of this process has set the receipt. */
    final CountDownLatch sent = new CountDownLatch(1);

    private Delivery(String jobId, String key, @Nullable JsonObject job) {
      this.jobId = jobId;
      this.key = key;
      hasGeneratedId = job != null && job.value("id") == null;
      hasUniqueKey = job != null && job.value("unique_key") != null;
    }
  }

  /**
   * What became of a row.
   *
   * @param isOtherKind whether a job with another queue or handler holds its unique key
   */
  record Receipt(String jobId, boolean isDuplicate, boolean isOtherKind) {}

  /** Registers a row that this thread writes. {@code job} is null for a cancellation. */
  synchronized Delivery expect(String jobId, String key, @Nullable JsonObject job) {
    Delivery delivery = new Delivery(jobId, key, job);
    lastByWriter.put(Thread.currentThread(), delivery);
    if (job != null) {
      ownByKey.put(key, delivery);
      trim(ownByKey);
    }
    if (delivery.hasUniqueKey && delivery.hasGeneratedId) {
      provisionalByJobId.put(jobId, delivery);
      trim(provisionalByJobId);
    }
    return delivery;
  }

  synchronized Delivery lastOfThisThread() {
    Delivery last = lastByWriter.get(Thread.currentThread());
    if (last == null) {
      throw new IllegalStateException("this thread has written no operation");
    }
    return last;
  }

  /**
   * Returns the holder of the unique key if this ID is known to be a duplicate's, or else the ID.
   */
  synchronized String resolve(String jobId) {
    Delivery delivery = provisionalByJobId.get(jobId);
    Receipt receipt = delivery == null ? null : delivery.receipt;
    return receipt == null ? jobId : receipt.jobId();
  }

  synchronized void record(OutboxRow row, Job stored) {
    boolean isOtherJob = !stored.id().equals(row.jobId());
    Delivery own = ownByKey.remove(row.key());
    if (own != null) {
      boolean isDuplicate = isOtherJob || stored.isDuplicate();
      boolean isSameKind =
          stored.queue().equals(row.job().string("queue"))
              && stored.handler().equals(row.job().string("handler"));
      own.receipt = new Receipt(stored.id(), isDuplicate, isDuplicate && !isSameKind);
      own.sent.countDown();
    } else if (isOtherJob && !row.isFromSql()) {
      foreignSinceNanos.putIfAbsent(row.key(), System.nanoTime());
      trim(foreignSinceNanos);
    }
  }

  /** Returns whether a row that was sent must stay in the table for its writer. */
  synchronized boolean isAwaitedElsewhere(OutboxRow row) {
    Long since = foreignSinceNanos.get(row.key());
    return since != null && System.nanoTime() - since < WAIT_FOR_WRITER.toNanos();
  }

  private static void trim(Map<String, ?> rows) {
    if (rows.size() > MAX_ROWS) {
      rows.remove(rows.keySet().iterator().next());
    }
  }
}
