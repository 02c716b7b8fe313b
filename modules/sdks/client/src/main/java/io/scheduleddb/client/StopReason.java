package io.scheduleddb.client;

/** The reason why a running handler is asked to stop. */
public enum StopReason {
  /** The job or this execution was cancelled. */
  CANCELLED,

  /** A newer execution replaces this one, according to the job's overlap policy. */
  REPLACED,

  /**
   * The lease has expired, the attempt has {@linkplain JobContext#isTimedOut() timed out}, or the
   * job was deleted. Another attempt may already be running.
   */
  LEASE_LOST,

  /** The worker is closing, and the handler did not finish within the shutdown timeout. */
  SHUTDOWN
}
