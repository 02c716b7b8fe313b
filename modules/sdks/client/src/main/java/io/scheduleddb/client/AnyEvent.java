package io.scheduleddb.client;

import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The outcome of {@link JobContext#waitForAny}: the event that has arrived first, or a timeout. */
public final class AnyEvent {
  private final String name;
  private final List<String> events;
  private final @Nullable Step winner;
  private final PayloadCodec codec;

  AnyEvent(String name, List<String> events, @Nullable Step winner, PayloadCodec codec) {
    this.name = name;
    this.events = List.copyOf(events);
    this.winner = winner;
    this.codec = codec;
  }

  /** Returns whether the timeout passed before any of the events was sent. */
  public boolean isTimedOut() {
    return winner == null;
  }

  /**
   * Returns whether this event has arrived first. It is false for all events after a timeout.
   *
   * @throws JobFailedException if the name is neither among the call's events nor its winner. It is
   *     permanent
   */
  public boolean is(String event) {
    boolean hasWon = winner != null && winner.name().equals(event);
    if (!hasWon && !events.contains(event)) {
      throw JobFailedException.permanent(
          "\"%s\" is not an event of waitForAny(\"%s\"); expected one of %s"
              .formatted(event, name, events));
    }
    return hasWon;
  }

  /**
   * Returns the name of the event.
   *
   * @throws JobFailedException after a timeout. It is permanent, because the timeout is stored
   */
  public String event() {
    return arrived().name();
  }

  /**
   * Returns the value that was sent with the event.
   *
   * @throws JobFailedException after a timeout. It is permanent, because the timeout is stored
   * @throws IllegalArgumentException if the client's {@link PayloadCodec} cannot convert the value
   */
  public <T> T value(Class<T> type) {
    return value((Type) type);
  }

  /** Returns a value that has a generic type, such as {@code List<Order>}. */
  @SuppressWarnings("TypeParameterUnusedInFormals") // A Type has no parameter.
  public <T> T value(Type type) {
    return EventResult.<T>of(arrived(), type, codec).value();
  }

  private Step arrived() {
    if (winner == null) {
      throw JobFailedException.permanent("no event of the wait \"" + name + "\" arrived in time");
    }
    return winner;
  }

  @Override
  public String toString() {
    return winner == null
        ? "the wait \"" + name + "\", timed out"
        : "the event \"" + winner.name() + "\"";
  }
}
