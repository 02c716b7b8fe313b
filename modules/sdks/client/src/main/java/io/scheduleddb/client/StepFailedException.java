package io.scheduleddb.client;

/**
 * Thrown by a step whose failure is final: after a {@linkplain JobFailedException#permanent
 * permanent failure}, the job's last attempt, or the last try of {@link JobContext#tryStep}. Once
 * the handler acts on it, every later pass gets the same exception, so it is safe to undo work or
 * to fall back. Unless the handler catches it, the execution fails without a retry.
 */
public final class StepFailedException extends JobFailedException {
  private static final long serialVersionUID = 1L;

  private final String step;
  private final String reason;

  /** Creates the exception, for example in a test of a handler. */
  public StepFailedException(String step, String reason) {
    super("the step \"" + step + "\" failed: " + reason, true, null, false, false);
    this.step = step;
    this.reason = reason;
  }

  /** Returns the step's name. */
  public String step() {
    return step;
  }

  /**
   * Returns the stored summary of the work's exception. That exception isn't the cause of this one,
   * because later passes wouldn't have it.
   */
  public String reason() {
    return reason;
  }
}
