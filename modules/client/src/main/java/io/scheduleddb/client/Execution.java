package io.scheduleddb.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One run of a job for one scheduled time, with its attempts and outcome. */
public final class Execution extends ApiObject {
  /** Creates an execution from the JSON that the API returns. */
  public Execution(JsonObject json) {
    super(json);
  }

  /** Returns the job's ID. It is present only in lists that span all jobs. */
  public Optional<String> jobId() {
    return json().string("job_id");
  }

  /** Returns the scheduled time. */
  public Instant scheduledAt() {
    return requiredInstant("scheduled_at");
  }

  /** Returns the {@code webhook-id} header that all attempts share. */
  public String webhookId() {
    return requiredString("webhook_id");
  }

  /** Returns the outcome, or empty while the execution is open. */
  public Optional<Outcome> outcome() {
    return json()
        .string("outcome")
        .map(word -> EnumNames.constant(Outcome.class, word, Outcome.UNRECOGNIZED));
  }

  /** Returns when the outcome was recorded. */
  public Optional<Instant> recordedAt() {
    return json().instant("recorded_at");
  }

  /** Returns the reason for the outcome, or the reason given when the execution was requested. */
  public Optional<String> reason() {
    return json().string("reason");
  }

  /** Returns the attempts, oldest first. */
  public List<Attempt> attempts() {
    return json().objects("attempts").stream().map(Attempt::new).toList();
  }

  /** One attempt to call the receiver. */
  public static final class Attempt extends ApiObject {
    Attempt(JsonObject json) {
      super(json);
    }

    /** Returns the attempt number, starting at 1. */
    public int number() {
      return count("attempt");
    }

    /** Returns when the attempt started. */
    public Instant startedAt() {
      return requiredInstant("started_at");
    }

    /** Returns when the attempt ended. */
    public Instant endedAt() {
      return requiredInstant("ended_at");
    }

    /** Returns how long the receiver took to respond. */
    public Duration responseTime() {
      return Duration.ofMillis(requiredInteger("response_time_ms"));
    }

    /** Returns the response status, or empty if the receiver did not respond. */
    public Optional<Integer> httpStatus() {
      return json().integer("http_status").map(Math::toIntExact);
    }

    /** Returns the start of the response body. */
    public Optional<String> responseExcerpt() {
      return json().string("response_excerpt");
    }

    /** Returns the error type, such as {@code timeout} or {@code connection_error}. */
    public Optional<String> errorType() {
      return json().string("error_type");
    }

    /** Returns a human-readable description of the error. */
    public Optional<String> errorMessage() {
      return json().string("error_message");
    }
  }
}
