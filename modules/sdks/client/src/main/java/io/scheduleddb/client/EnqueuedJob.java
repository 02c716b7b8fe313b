package io.scheduleddb.client;

/** A job that {@link Jobs#enqueue} has stored. */
public final class EnqueuedJob {
  private final String id;
  private final boolean wasCreated;
  private final boolean isDuplicate;

  EnqueuedJob(Job receipt) {
    id = receipt.id();
    wasCreated = receipt.wasCreated();
    isDuplicate = receipt.isDuplicate();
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
