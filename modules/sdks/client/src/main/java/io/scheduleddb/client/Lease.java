package io.scheduleddb.client;

import java.time.Instant;
import java.util.Optional;

/** An attempt that a worker or a callback receiver is working on. */
public final class Lease extends ApiObject {
  Lease(JsonObject json) {
    super(json);
  }

  /** Returns the job's ID. */
  public String jobId() {
    return requiredString("job_id");
  }

  /** Returns the execution's ID, which is the same for all attempts. */
  public String executionId() {
    return requiredString("execution_id");
  }

  /** Returns {@link #executionId()}, under its older name. */
  public String webhookId() {
    return executionId();
  }

  /** Returns the attempt number, starting at 1. */
  public int attempt() {
    return count("attempt");
  }

  /** Returns the name of the worker that holds the lease, if it gave one. */
  public Optional<String> worker() {
    return json().string("worker");
  }

  /** Returns when the lease ends unless a heartbeat extends it. */
  public Instant expiresAt() {
    return requiredInstant("expires_at");
  }

  /** Returns the reported progress, from 0 to 1. */
  public Optional<Double> progress() {
    return json().number("progress").map(Number::doubleValue);
  }

  /** Returns the reported status message. */
  public Optional<String> message() {
    return json().string("message");
  }
}
