package io.scheduleddb.client;

/** The status of a job. */
public enum JobStatus {
  /** The job is waiting for its next scheduled time. */
  PENDING,
  /** A call is in flight or waiting for a retry. */
  IN_PROGRESS,
  /**
   * The job has finished: a one-time job was delivered, or a recurring job has no executions left.
   */
  COMPLETED,
  /** The job has finished, and its last call failed permanently. */
  FAILED,
  /** The job was cancelled. */
  CANCELLED,
  /** The job has finished, and its last attempt timed out. */
  TIMEOUT,
  /** The job makes no calls until it is resumed. */
  PAUSED,
  /** A status added by a newer server. The original value is in {@code json()}. */
  UNRECOGNIZED
}
