package io.scheduleddb.client;

import java.time.Instant;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An object returned by the server. {@link #json()} provides all of its fields. */
public abstract class ApiObject {
  private final JsonObject json;

  ApiObject(JsonObject json) {
    this.json = json;
  }

  /**
   * Returns all fields as the server sent them, including those that have no accessor in this
   * release.
   */
  public final JsonObject json() {
    return json;
  }

  final String requiredString(String name) {
    return required(name, json.string(name));
  }

  final long requiredInteger(String name) {
    return required(name, json.integer(name));
  }

  final int count(String name) {
    return Math.toIntExact(requiredInteger(name));
  }

  final Instant requiredInstant(String name) {
    return required(name, json.instant(name));
  }

  private <T> T required(String name, Optional<T> value) {
    return value.orElseThrow(
        () -> new NoSuchElementException("the response has no field \"" + name + "\": " + json));
  }

  @Override
  public final boolean equals(@Nullable Object other) {
    return other instanceof ApiObject that && json.equals(that.json);
  }

  @Override
  public final int hashCode() {
    return json.hashCode();
  }

  /** Returns the object as compact JSON. */
  @Override
  public final String toString() {
    return json.toString();
  }
}
