package io.scheduleddb.client;

/** How an execution ended. */
public enum Outcome {
  /** The receiver responded with a 2xx status. */
  COMPLETED,
  /** The call failed permanently. */
  FAILED,
  /** The last attempt timed out. */
  TIMEOUT,
  /** The execution was cancelled. */
  CANCELLED,
  /** The execution did not start, because an earlier one was still open. */
  SKIPPED,
  /** The execution did not start, because its job's misfire policy dropped it. */
  MISSED,
  /** A node failed during an at-most-once call, which may or may not have arrived. */
  UNKNOWN,
  /** An outcome added by a newer server. The original value is in {@code json()}. */
  UNRECOGNIZED
}
