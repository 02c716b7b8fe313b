package io.scheduleddb.client;

/** What happens when a job is due while its previous execution is still open. */
public enum OverlapPolicy {
  /**
   * Skips the new scheduled time, unless the job has {@link MisfirePolicy#FIRE_ALL}. Triggers and
   * scheduled times wait for each other.
   */
  SKIP,
  /** Runs both executions concurrently. */
  ALLOW,
  /** Starts the new execution when the previous one ends. Only one waits; others are skipped. */
  QUEUE,
  /** Cancels the previous execution, whose call may already have arrived. */
  REPLACE
}
