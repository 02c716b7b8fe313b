package io.scheduleddb.client;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queues and limits of one handler of a {@link Worker}. The worker enforces the limits for
 * every job, however it was created. This class is immutable.
 */
public final class HandlerOptions {
  private static final int UNLIMITED = Integer.MAX_VALUE;
  private static final HandlerOptions NONE =
      new HandlerOptions(null, List.of(), UNLIMITED, UNLIMITED, null, null, null);

  private final @Nullable String queue;
  private final List<String> previousQueues;
  private final int concurrency;
  private final int maxAttempts;
  private final @Nullable Duration giveUpAfter;
  private final @Nullable Duration workTimeout;
  private final @Nullable Boolean holdKey;

  private HandlerOptions(
      @Nullable String queue,
      List<String> previousQueues,
      int concurrency,
      int maxAttempts,
      @Nullable Duration giveUpAfter,
      @Nullable Duration workTimeout,
      @Nullable Boolean holdKey) {
    this.queue = queue;
    this.previousQueues = previousQueues;
    this.concurrency = concurrency;
    this.maxAttempts = maxAttempts;
    this.giveUpAfter = giveUpAfter;
    this.workTimeout = workTimeout;
    this.holdKey = holdKey;
  }

  /** Returns the options of a handler that has no queue or limit of its own. */
  public static HandlerOptions none() {
    return NONE;
  }

  /** Returns a copy with a queue, from which the handler gets jobs in addition to the worker's. */
  public HandlerOptions withQueue(String name) {
    return new HandlerOptions(
        Names.queue(name),
        previousQueues,
        concurrency,
        maxAttempts,
        giveUpAfter,
        workTimeout,
        holdKey);
  }

  /** Returns a copy that also runs the jobs that remain in these queues. */
  public HandlerOptions withPreviousQueues(String... names) {
    List<String> checked = Arrays.stream(names).map(name -> Names.queue(name)).toList();
    return new HandlerOptions(
        queue, checked, concurrency, maxAttempts, giveUpAfter, workTimeout, holdKey);
  }

  /** Returns a copy that uses at most this many of the worker's slots. */
  public HandlerOptions withConcurrency(int slots) {
    if (slots < 1) {
      throw new IllegalArgumentException("concurrency is " + slots + "; expected at least 1");
    }
    return new HandlerOptions(
        queue, previousQueues, slots, maxAttempts, giveUpAfter, workTimeout, holdKey);
  }

  /** Returns a copy whose failures are final from this attempt on, even if the job allows more. */
  public HandlerOptions withMaxAttempts(int attempts) {
    if (attempts < 1 || attempts > 100) {
      throw new IllegalArgumentException("maxAttempts is " + attempts + "; expected 1 to 100");
    }
    return new HandlerOptions(
        queue, previousQueues, concurrency, attempts, giveUpAfter, workTimeout, holdKey);
  }

  /**
   * Returns a copy with a default for {@link RetryPolicy#giveUpAfter}. Unlike the limits, it
   * reaches only children and the jobs passed to {@link #applyTo}, because the server enforces it.
   */
  public HandlerOptions withGiveUpAfter(Duration length) {
    if (length.toSeconds() < 1 || length.compareTo(Duration.ofDays(365)) > 0) {
      throw new IllegalArgumentException(
          "giveUpAfter is " + length + "; expected 1 second to 365 days");
    }
    return new HandlerOptions(
        queue, previousQueues, concurrency, maxAttempts, length, workTimeout, holdKey);
  }

  /** Returns a copy that is stopped after this time, even if the job allows more. */
  public HandlerOptions withWorkTimeout(Duration timeout) {
    if (timeout.toSeconds() < 1 || timeout.compareTo(Duration.ofDays(30)) > 0) {
      throw new IllegalArgumentException(
          "workTimeout is " + timeout + "; expected 1 second to 30 days");
    }
    return new HandlerOptions(
        queue, previousQueues, concurrency, maxAttempts, giveUpAfter, timeout, holdKey);
  }

  /**
   * Returns a copy with a default for {@link JobSettings#holdKey}. Unlike the limits, it reaches
   * only children and the jobs passed to {@link #applyTo}, because the server enforces it.
   */
  public HandlerOptions withHoldKey(boolean holds) {
    return new HandlerOptions(
        queue, previousQueues, concurrency, maxAttempts, giveUpAfter, workTimeout, holds);
  }

  /**
   * Gives a job the handler's queue, retry limits, timeout and key policy, except for the fields
   * that it sets itself.
   */
  public void applyTo(NewJob job) {
    addDefaults(job.fields());
  }

  void addDefaults(Map<String, @Nullable Object> fields) {
    if (queue != null) {
      fields.putIfAbsent("queue", queue);
    }
    if (maxAttempts != UNLIMITED) {
      addRetryDefault(fields, "max_attempts", maxAttempts);
    }
    if (giveUpAfter != null) {
      addRetryDefault(fields, "give_up_after", giveUpAfter.toString());
    }
    if (workTimeout != null) {
      fields.putIfAbsent("work_timeout", workTimeout.toString());
    }
    if (holdKey != null) {
      fields.putIfAbsent("hold_key", holdKey);
    }
  }

  /** Copies the job's policy, because other jobs can share it. */
  private static void addRetryDefault(
      Map<String, @Nullable Object> fields, String name, Object value) {
    Object own = fields.get("retry");
    Object policy = own instanceof JsonObject json ? json.asMap() : own == null ? Map.of() : own;
    if (policy instanceof Map<?, ?> stated) {
      Map<Object, @Nullable Object> retry = new LinkedHashMap<>(stated);
      retry.putIfAbsent(name, value);
      fields.put("retry", retry);
    }
  }

  HandlerOptions forTask(Task<?, ?> task) {
    String own = task.queue().orElse(queue);
    if (queue != null && !queue.equals(own)) {
      throw new IllegalArgumentException(
          "the handler has the queue \"%s\", but %s has \"%s\"; set only one"
              .formatted(queue, task, own));
    }
    return own == null ? this : withQueue(own);
  }

  Stream<String> queues() {
    return Stream.concat(Stream.ofNullable(queue), previousQueues.stream());
  }

  int concurrency() {
    return concurrency;
  }

  OptionalInt maxAttempts() {
    return maxAttempts == UNLIMITED ? OptionalInt.empty() : OptionalInt.of(maxAttempts);
  }

  Optional<Duration> workTimeout() {
    return Optional.ofNullable(workTimeout);
  }
}
