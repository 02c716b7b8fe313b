package io.scheduleddb.client;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A job that {@link Jobs#enqueue} has stored. */
public final class EnqueuedJob {
  private final String id;
  private final boolean wasCreated;
  private final boolean isDuplicate;
  private final Job receipt;

  EnqueuedJob(Job receipt) {
    id = receipt.id();
    wasCreated = receipt.wasCreated();
    isDuplicate = receipt.isDuplicate();
    this.receipt = receipt;
  }

  /** Returns the scheduled time of a job that this call has created, or null. */
  @Nullable Instant scheduledAt() {
    return wasCreated ? receipt.nextDue().orElse(null) : null;
  }

  /** Returns whether the receipt shows this queue and handler. Only that of a duplicate can. */
  boolean isKnownAs(String queue, String handler) {
    return receipt.queue().equals(Optional.of(queue))
        && receipt.handler().equals(Optional.of(handler));
  }

  /** Returns the job's ID, which methods such as {@link Jobs#get} accept. */
  public String id() {
    return id;
  }

  /** Returns false if a job with the same ID, idempotency key or unique key existed. */
  public boolean wasCreated() {
    return wasCreated;
  }

  /** Returns whether this is an earlier job that holds the unique key. */
  public boolean isDuplicate() {
    return isDuplicate;
  }

  @Override
  public String toString() {
    return "job " + id;
  }
}
