package io.scheduleddb.client;

/** The outcomes of its predecessors with which a dependent job runs. Otherwise it is skipped. */
public enum AfterOutcome {
  /** All predecessors completed. This is the default. */
  COMPLETED,

  /** At least one predecessor failed. */
  FAILED,

  /** All predecessors ended, with any outcome. */
  ANY,

  /** A predecessor or any job before it failed. */
  UPSTREAM_FAILED
}
