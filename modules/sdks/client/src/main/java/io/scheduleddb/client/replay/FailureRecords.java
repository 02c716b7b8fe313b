package io.scheduleddb.client.replay;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The stored forms of failures. All SDKs and the dashboard share that of a failed try. */
final class FailureRecords {
  static final String FAILED = "(failed)";
  static final String MARKER = " (failed)";
  static final String BACKOFF = " (backoff)";

  /**
   * A failed try, or the final failure of a plain step.
   *
   * @param key the idempotency key that all tries share, or null for a plain step
   * @param backoff the delay before the next try, or null if the failure is final
   */
  record Failure(@Nullable String key, String reason, @Nullable Duration backoff) {}

  private FailureRecords() {}

  /** Returns the failure in a step's entry, or null if the step has succeeded. */
  static @Nullable Failure read(StepEntry entry) {
    return entry.is("failure")
        ? new Failure(null, String.valueOf(entry.details().get("reason")), null)
        : readTry(entry.details());
  }

  /** Matches only the exact format, because a plain step may store any other value with its key. */
  static @Nullable Failure readTry(Map<?, ?> value) {
    if (value.size() == 1
        && value.get(FAILED) instanceof Map<?, ?> failure
        && failure.get("key") instanceof String key
        && failure.get("reason") instanceof String reason
        && failure.get("last") instanceof Boolean isLast
        && failure.size() == (isLast ? 3 : 4)) {
      if (isLast) {
        return new Failure(key, reason, null);
      } else if (failure.get("delay_ms") instanceof Number delay) {
        return new Failure(key, reason, Duration.ofMillis(delay.longValue()));
      }
    }
    return null;
  }

  /** Returns whether an entry is the copy of an exception, which only release 1.5 replays. */
  static boolean isCaughtError(StepEntry entry) {
    return entry.is("failure") && !entry.details().containsKey("reason");
  }

  static NewStep ofTry(StepId id, Failure failure) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("key", failure.key);
    fields.put("reason", failure.reason);
    fields.put("last", failure.backoff == null);
    if (failure.backoff != null) {
      fields.put("delay_ms", failure.backoff.toMillis());
    }
    return new NewStep(id, Map.of(FAILED, fields));
  }

  /** From the fields besides {@code reason}, a worker of release 1.5 creates the same exception. */
  static NewStep ofPlainStep(StepId id, String reason, RuntimeException thrown) {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("name", thrown.getClass().getName());
    value.put("message", String.valueOf(thrown.getMessage()));
    value.put("reason", reason);
    value.put("fields", Map.of("step", id.name(), "reason", reason, "isPermanent", "true"));
    value.put("tries", 1);
    value.put("last", true);
    return new NewStep(id, true, value);
  }

  /** Returns the step that renews the retry budget. Its name remains when values are deleted. */
  static NewStep marker(StepId failed) {
    String name = failed.name();
    int room = StepNames.MAX_NAME_LENGTH - MARKER.length();
    if (name.length() > room) {
      name = name.substring(0, Character.isLowSurrogate(name.charAt(room)) ? room - 1 : room);
    }
    return new NewStep(new StepId(name + MARKER, failed.use()), null);
  }
}
