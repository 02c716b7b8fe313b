package io.scheduleddb.client.replay;

import io.scheduleddb.client.text.ErrorText;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code tryStep} as a loop over steps and sleeps. A failed try is stored as the value of its
 * step, with whether it was the last and with its backoff, so that neither a crash nor a deployment
 * can give a later pass another outcome. All SDKs and the dashboard share the format of that value.
 */
public final class Tries {
  static final String METHOD = "tryStep";

  private static final String FAILED = "(failed)";
  private static final String BACKOFF = " (backoff)";
  private static final String GIVEN_UP = " (failed)";
  private static final int MAX_ATTEMPTS = 100;
  private static final int MAX_REASON_BYTES = 512;
  private static final Duration MAX_DOUBLED = Duration.ofHours(1);

  /** The same limit as for the retries of a job. */
  private static final Duration MAX_DELAY = Duration.ofDays(30);

  private final HandlerPass steps;
  private final PassState pass;
  private final StepNames names;
  private final Set<String> running = ConcurrentHashMap.newKeySet();

  /** The idempotency key of each name whose latest call has had a failed try. */
  private final Map<String, String> keys = new ConcurrentHashMap<>();

  /**
   * One call of {@code tryStep}.
   *
   * @param key returns the idempotency key of the running try
   */
  public record Request(
      String name,
      int attempts,
      Duration backoff,
      Supplier<String> key,
      BiConsumer<String, Duration> sleep) {}

  private record Try<R extends @Nullable Object>(R value, @Nullable StepEntry failed) {}

  Tries(HandlerPass steps, PassState pass, StepNames names) {
    this.names = names;
    this.steps = steps;
    this.pass = pass;
  }

  /** Returns the key that the tries of a name share, or null if the step's own key applies. */
  public @Nullable String sharedKey(String name) {
    return keys.get(name);
  }

  /** Gives the next call of a name its own key. */
  void forgetKey(String name) {
    keys.remove(name);
  }

  /** Fails the execution if later passes would take a try's value for a failure. */
  public void checkValue(StepId id, @Nullable Object json) {
    if (json instanceof Map<?, ?> fields && fields.containsKey(FAILED)) {
      throw pass.reject(
          "the value of the step %s has the field \"%s\", which marks a failed try; rename it",
          id, FAILED);
    }
  }

  /** Returns the entry of a plain step, unless a deployment has made it one after a failed try. */
  Map<?, ?> requirePlain(Map<?, ?> json) {
    StepEntry entry = new StepEntry(json);
    if (isFailedTry(entry)) {
      throw pass.reject(
          "%s is stored as a failed try, but is now a plain step; use tryStep, or redeliver with restart",
          entry.id());
    }
    return json;
  }

  /**
   * Matches only the exact format, because a plain step may store any other value with that key.
   */
  private static boolean isFailedTry(StepEntry entry) {
    return entry.details().size() == 1
        && entry.details().get(FAILED) instanceof Map<?, ?> failure
        && failure.get("key") instanceof String
        && failure.get("reason") instanceof String
        && failure.get("last") instanceof Boolean isLast
        && failure.size() == (isLast ? 3 : 4)
        && (isLast || failure.get("delay_ms") instanceof Number);
  }

  /** Returns the converted entry of the try that has succeeded. */
  public <R extends @Nullable Object> R run(
      Request request, HandlerPass.Work<?, ?> work, Function<Map<?, ?>, R> read) throws Exception {
    String name = request.name;
    check(request);
    if (!running.add(name)) {
      throw pass.reject(
          "the step name \"%s\" is used twice, concurrently; add an ID to the name", name);
    }
    try {
      forgetKey(name);
      for (int number = 1; ; number++) {
        Try<R> result = runTry(request, number, work, read);
        StepEntry failed = result.failed;
        if (failed == null) {
          return result.value;
        }
        Map<?, ?> failure = (Map<?, ?>) Objects.requireNonNull(failed.details().get(FAILED));
        keys.put(name, String.valueOf(failure.get("key")));
        if (Boolean.TRUE.equals(failure.get("last"))) {
          // Completion deletes the values of steps, but keeps this name.
          steps.step("step", after(failed.id(), GIVEN_UP), id -> null, entry -> entry);
          RuntimeException error =
              pass.host.newStepFailure(name, String.valueOf(failure.get("reason")));
          steps.outcome().markPermanent(error);
          throw error;
        }
        request.sleep.accept(
            after(failed.id(), BACKOFF),
            Duration.ofMillis(StepEntry.number(failure, "delay_ms", 0)));
      }
    } finally {
      running.remove(name);
    }
  }

  /** Names the call that follows a failed try, and gives it the try's use, also in a loop. */
  private String after(StepId failed, String suffix) {
    synchronized (pass) {
      names.finish(new StepId(failed.name() + suffix, failed.use() - 1));
    }
    return failed.name() + suffix;
  }

  private void check(Request request) {
    names.checkLength("the name of the tryStep", request.name, BACKOFF);
    if (request.attempts < 1 || request.attempts > MAX_ATTEMPTS) {
      throw pass.reject(
          "tryStep(\"%s\") has %d attempts; expected 1 to %d",
          request.name, request.attempts, MAX_ATTEMPTS);
    }
    if (request.backoff.isNegative() || request.backoff.compareTo(MAX_DELAY) > 0) {
      throw pass.reject(
          "tryStep(\"%s\") has the backoff %s; expected 0 to %d days",
          request.name, request.backoff, MAX_DELAY.toDays());
    }
  }

  @SuppressWarnings("NullAway") // The value of a failed try is never read.
  private <R extends @Nullable Object> Try<R> runTry(
      Request request, int number, HandlerPass.Work<?, ?> work, Function<Map<?, ?>, R> read)
      throws Exception {
    return steps.<Try<R>>step(
        METHOD,
        request.name,
        id -> {
          try {
            return work.run(id);
          } catch (Exception e) {
            if (passesThrough(e)) {
              throw e;
            }
            return Map.of(FAILED, describe(request, number, e));
          }
        },
        entry ->
            isFailedTry(new StepEntry(entry))
                ? new Try<R>(null, new StepEntry(entry))
                : new Try<R>(read.apply(entry), null));
  }

  /** Returns whether an exception says nothing about the work, so that no try has failed. */
  private boolean passesThrough(Exception error) {
    boolean isCancelled =
        pass.threads.isBranch()
            && (Thread.currentThread().isInterrupted()
                || ErrorText.chain(error).stream()
                    .anyMatch(InterruptedException.class::isInstance));
    return isCancelled
        || pass.host.isStopped()
        || pass.host.isSuspension(error)
        || pass.host.isRateLimit(error)
        || pass.host.isUncounted(error)
        || pass.locked(() -> pass.failure != null);
  }

  private Map<String, Object> describe(Request request, int number, Exception error) {
    String reason = ErrorText.cut(pass.host.reasonOf(error), MAX_REASON_BYTES);
    boolean isLast = number >= request.attempts || pass.host.isFinal(error);
    pass.host.log("Try %d of the step \"%s\" failed: %s".formatted(number, request.name, reason));
    Map<String, Object> failure = new LinkedHashMap<>();
    failure.put("key", request.key.get());
    failure.put("reason", reason);
    failure.put("last", isLast);
    if (!isLast) {
      Duration delay = pass.host.retryDelay(error).orElse(backoff(request.backoff, number));
      failure.put(
          "delay_ms", Collections.min(List.of(delay, MAX_DELAY)).plusNanos(999_999).toMillis());
    }
    return failure;
  }

  /** Doubles the first backoff up to an hour, but never shortens it. */
  private static Duration backoff(Duration first, int number) {
    Duration doubled = first.multipliedBy(1L << Math.min(number - 1, 30));
    return Collections.max(List.of(first, Collections.min(List.of(doubled, MAX_DOUBLED))));
  }
}
