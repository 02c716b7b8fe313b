package io.scheduleddb.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The outcome of a job that the running job depends on. */
public final class Predecessor extends ApiObject {
  /** Creates a predecessor from an element of {@code after} in a call or a lease. */
  public Predecessor(JsonObject json) {
    super(json);
  }

  /** Returns the predecessor's ID. */
  public String jobId() {
    return requiredString("job_id");
  }

  /** Returns the outcome, or empty if the predecessor has not finished. */
  public Optional<Outcome> outcome() {
    return json()
        .string("outcome")
        .map(word -> EnumNames.constant(Outcome.class, word, Outcome.UNRECOGNIZED));
  }

  /**
   * Returns the result: a map, a list, a string, a number, a boolean, or null if there is none.
   *
   * @throws IllegalStateException if the result was truncated or omitted
   */
  public @Nullable Object result() {
    return Results.read(json());
  }

  /**
   * Returns the result as an instance of {@code type}, or null if there is none.
   *
   * @throws IllegalArgumentException if the codec cannot convert the result
   */
  public <T> @Nullable T result(Class<T> type, PayloadCodec codec) {
    return Payloads.decode(result(), type, codec);
  }

  /** Returns {@link #result()} as the result of the predecessor's task. */
  public <R extends @Nullable Object> R resultOf(Task<?, R> task, PayloadCodec codec) {
    return task.resultOf(json(), codec);
  }

  /** Returns whether the result was too large to store. The limit is 64 KB of JSON. */
  public boolean isResultTruncated() {
    return Results.isTruncated(json());
  }

  /** Returns whether the result was left out, because all results together were too large. */
  public boolean isResultOmitted() {
    return Results.isOmitted(json());
  }

  /** Returns why the predecessor or a job before it failed, or empty if none did. */
  public Optional<String> error() {
    return json().string("error");
  }

  /** Returns the ID of the job that {@link #error()} belongs to, or empty if there is no error. */
  public Optional<String> failedJobId() {
    return error().map(error -> json().string("failed_job_id").orElse(jobId()));
  }
}
