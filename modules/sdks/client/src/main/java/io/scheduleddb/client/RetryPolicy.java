package io.scheduleddb.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Controls when failed calls are retried. Each setter changes one field of the default policy,
 * which makes 14 attempts over up to three days. Retries that block a concurrency key last a day.
 *
 * <pre>{@code
 * RetryPolicy policy = new RetryPolicy().giveUpAfter(Duration.ofHours(1)).on("default", "409");
 * }</pre>
 *
 * <p>This class is mutable: each setter returns the same instance.
 */
public final class RetryPolicy {
  private final Map<String, @Nullable Object> fields = new LinkedHashMap<>();

  /** Creates the default policy, whose backoff starts at one second and triples up to a day. */
  public RetryPolicy() {}

  /**
   * Keeps trying for this long after the first failure. The attempts and backoffs that you don't
   * set are chosen to last that long.
   */
  public RetryPolicy giveUpAfter(Duration length) {
    return set("give_up_after", length.toString());
  }

  /** Sets the total number of attempts, from 1 to 100. A value of 1 disables retries. */
  public RetryPolicy maxAttempts(int attempts) {
    return set("max_attempts", attempts);
  }

  /** Sets the delay after the first attempt. */
  public RetryPolicy initialBackoff(Duration pause) {
    return set("initial_backoff", pause.toString());
  }

  /** Sets the factor by which each delay exceeds the previous one. */
  public RetryPolicy multiplier(double multiplier) {
    return set("multiplier", multiplier);
  }

  /** Sets the maximum delay between attempts. */
  public RetryPolicy maxBackoff(Duration pause) {
    return set("max_backoff", pause.toString());
  }

  /** Sets how long after the scheduled time a retry may still be due. */
  public RetryPolicy maxAge(Duration age) {
    return set("max_age", age.toString());
  }

  /**
   * Sets the failures that are retried.
   *
   * @param failures statuses ({@code 409}), status classes ({@code 5xx}), status ranges ({@code
   *     500-504}), error types such as {@code timeout}, or {@code default} for the default set
   */
  public RetryPolicy on(String... failures) {
    return set("on", List.of(failures));
  }

  /** Stops the retries of a recurring job at its next scheduled time, which is the default. */
  public RetryPolicy untilNextExecution() {
    return set("until_next_execution", true);
  }

  /** Repeats an attempt that a worker's shutdown has stopped, even if only one is allowed. */
  public RetryPolicy afterShutdown() {
    return set("after_shutdown", true);
  }

  /** Sets any other field of {@code retry}. */
  public RetryPolicy set(String name, @Nullable Object value) {
    fields.put(name, value);
    return this;
  }

  Map<String, @Nullable Object> fields() {
    return new LinkedHashMap<>(fields);
  }
}
