package io.scheduleddb.client;

import java.time.Instant;

/**
 * A handler that was asked to stop and was still running after the stop timeout.
 *
 * @param jobId the job's ID
 * @param handler the handler's name, or an empty string for a callback
 * @param webhookId the older name of {@link #executionId()}
 * @param attempt the attempt number
 * @param reason why the handler was asked to stop
 * @param since when the handler was abandoned
 */
public record AbandonedHandler(
    String jobId, String handler, String webhookId, int attempt, StopReason reason, Instant since) {
  /** Returns the execution's ID. */
  public String executionId() {
    return webhookId;
  }
}
