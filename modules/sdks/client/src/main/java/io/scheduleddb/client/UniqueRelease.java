package io.scheduleddb.client;

/** When a job frees its unique key. */
public enum UniqueRelease {
  /** When it has ended, and {@link JobSettings#uniqueFor} has passed. This is the default. */
  FINISHED,
  /** When it starts, so that a change during its run requests one more run. */
  STARTED,
  /** Like {@link #FINISHED}, but at once if it fails or is cancelled. */
  FAILED
}
