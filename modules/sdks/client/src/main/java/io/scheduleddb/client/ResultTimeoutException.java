package io.scheduleddb.client;

import java.time.Duration;

/** Thrown if a wait for a result ends before the job does. The job continues. */
public final class ResultTimeoutException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String state;

  /**
   * Creates the exception.
   *
   * @param state what the job is doing, such as {@code "running"}
   */
  public ResultTimeoutException(String jobId, Duration timeout, String state) {
    super("the job \"%s\" has not finished within %s; it is %s".formatted(jobId, timeout, state));
    this.state = state;
  }

  /**
   * Describes what the job was doing, with its last error or the reason why it couldn't be read.
   */
  public String state() {
    return state;
  }
}
