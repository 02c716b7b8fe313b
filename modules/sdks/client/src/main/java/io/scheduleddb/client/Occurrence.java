package io.scheduleddb.client;

import java.time.Instant;

/** An execution that was requested outside the job's schedule, by a trigger or a redelivery. */
public final class Occurrence extends ApiObject {
  Occurrence(JsonObject json) {
    super(json);
  }

  /** Returns the job's ID. */
  public String jobId() {
    return requiredString("job_id");
  }

  /** Returns the scheduled time under which {@link Jobs#executions} lists the execution. */
  public Instant scheduledAt() {
    return requiredInstant("scheduled_at");
  }

  /** Returns the execution's ID, which is the same for all attempts. */
  public String executionId() {
    return requiredString("execution_id");
  }

  /** Returns {@link #executionId()}, under its older name. */
  public String webhookId() {
    return executionId();
  }
}
