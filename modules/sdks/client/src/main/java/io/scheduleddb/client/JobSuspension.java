package io.scheduleddb.client;

/**
 * Unwinds a handler that waits, or whose step will be retried. It is an {@link Error} so that code
 * that catches exceptions lets it pass. Catching it cancels neither the wait nor the retry.
 */
public final class JobSuspension extends Error {
  private static final long serialVersionUID = 1L;

  JobSuspension() {
    super("the execution is suspended, and its handler will run again", null, false, false);
  }
}
