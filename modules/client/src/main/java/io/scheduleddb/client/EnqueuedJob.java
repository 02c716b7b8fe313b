package io.scheduleddb.client;

/** A job that {@link Jobs#enqueue} has stored. */
public final class EnqueuedJob {
  private final String id;

  EnqueuedJob(String id) {
    this.id = id;
  }

  /** Returns the job's ID, which methods such as {@link Jobs#get} accept. */
  public String id() {
    return id;
  }

  @Override
  public String toString() {
    return "job " + id;
  }
}
