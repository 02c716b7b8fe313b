package io.scheduleddb.client;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Does the work of a job. An execution can be delivered more than once, so the work must be safe to
 * repeat; {@link JobContext#executionId()} identifies it.
 */
@FunctionalInterface
public interface WorkHandler {
  /**
   * Runs one attempt. Returning completes the execution, so a handler that stops early must throw.
   * A handler that was asked to stop and returns with its interrupt flag set also counts as
   * stopped.
   *
   * @throws Exception to fail the attempt, which is then retried according to the job's policy.
   *     {@link JobFailedException} controls the retry
   */
  void handle(JobContext job) throws Exception;

  /**
   * Returns the time that this handler needs to stop, to override {@link
   * Worker.Builder#stopTimeout}.
   */
  default Optional<Duration> stopTimeout() {
    return Optional.empty();
  }

  /**
   * A handler that receives the payload as an object.
   *
   * @param <T> the type of the payload
   */
  @FunctionalInterface
  interface Typed<T> {
    /** Runs one attempt, like {@link WorkHandler#handle}. */
    void handle(T payload, JobContext job) throws Exception;
  }

  /**
   * Returns a handler that converts the payload with the client's {@link PayloadCodec}. The attempt
   * fails if the payload is missing or cannot be converted.
   */
  static <T> WorkHandler of(Class<T> payloadType, Typed<T> handler) {
    return job -> {
      @Nullable T payload = job.payload(payloadType);
      if (payload == null) {
        throw new JobFailedException("the job has no payload; expected a " + payloadType.getName());
      }
      handler.handle(payload, job);
    };
  }
}
