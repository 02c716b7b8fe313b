package io.scheduleddb.client;

import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of {@link JobContext#waitForEvent}: a value, or a timeout.
 *
 * @param <T> the type of the value
 */
public final class EventResult<T> {
  private final String name;
  private final boolean isTimedOut;
  private final @Nullable T value;

  private EventResult(String name, boolean isTimedOut, @Nullable T value) {
    this.name = name;
    this.isTimedOut = isTimedOut;
    this.value = value;
  }

  static <T> EventResult<T> of(Step step, Type type, PayloadCodec codec) {
    return new EventResult<>(
        step.name(),
        step.json().bool("timed_out").orElse(false),
        Payloads.<T>decode(step.result(), type, codec));
  }

  /** Returns whether the timeout passed before the event was sent. */
  public boolean isTimedOut() {
    return isTimedOut;
  }

  /**
   * Returns the value that was sent.
   *
   * @throws JobFailedException after a timeout. It is permanent, because the timeout is stored
   */
  @SuppressWarnings("NullAway") // The value is null only if null was sent.
  public T value() {
    if (isTimedOut) {
      throw JobFailedException.permanent("the event \"" + name + "\" didn't arrive in time");
    }
    return value;
  }

  @Override
  public String toString() {
    return "the event \"" + name + "\"" + (isTimedOut ? ", timed out" : "");
  }
}
