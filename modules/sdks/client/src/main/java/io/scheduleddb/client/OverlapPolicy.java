package io.scheduleddb.client;

/** What happens when a job is due while its previous execution is still open. */
public enum OverlapPolicy {
  /** Skips the new execution. */
  SKIP,
  /** Runs both executions concurrently. */
  ALLOW,
  /** Starts the new execution when the previous one ends. Only one waits; others are skipped. */
  QUEUE,
  /** Cancels the previous execution, whose call may already have arrived. */
  REPLACE
}
