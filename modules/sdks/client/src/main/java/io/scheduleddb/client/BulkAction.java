package io.scheduleddb.client;

/** An action that {@link Jobs#changeAll} applies to every job that matches a filter. */
public enum BulkAction {
  /** Pauses the jobs; see {@link Jobs#pause}. */
  PAUSE,
  /** Resumes the jobs; see {@link Jobs#resume(String, RequestOption...)}. */
  RESUME,
  /** Runs the jobs now; see {@link Jobs#trigger}. */
  TRIGGER,
  /** Cancels the jobs; see {@link Jobs#cancel}. */
  CANCEL,
  /** Deletes the jobs; see {@link Jobs#delete}. */
  DELETE,
  /** Starts the jobs' pending retries now; see {@link Jobs#retry}. */
  RETRY;

  /** Returns whether the action is idempotent. */
  boolean isRepeatable() {
    return this != TRIGGER && this != RETRY;
  }
}
