package io.scheduleddb.client;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A stored step, sleep, group of children or event of an execution. */
public final class Step extends ApiObject {
  /** What created a step. */
  public enum Kind {
    /** {@link JobContext#step}. */
    STEP,
    /** {@link JobContext#sleep}. */
    SLEEP,
    /** {@link JobContext#children}. */
    CHILDREN,
    /** A step whose final failure the handler has acted on. Its result describes the failure. */
    FAILURE,
    /** A kind that this release of the client doesn't know. */
    UNRECOGNIZED,
    /** {@link JobContext#waitForEvent}, or an event that was sent before its wait. */
    EVENT
  }

  /** Creates a step from the JSON that the API returns. */
  public Step(JsonObject json) {
    super(json);
  }

  /** Returns the name. Together with {@link #use()}, it is unique in the execution. */
  public String name() {
    return requiredString("name");
  }

  /** Returns which use of its name this step is, from 1. */
  public int use() {
    return Math.max(1, number("use"));
  }

  /** Returns the kind of step. */
  public Kind kind() {
    return EnumNames.constant(Kind.class, requiredString("kind"), Kind.UNRECOGNIZED);
  }

  /** Returns false while the execution waits for this step. */
  public boolean isDone() {
    return json().bool("done").orElse(false);
  }

  /** Returns when the step began. */
  public Instant startedAt() {
    return requiredInstant("started_at");
  }

  /** Returns when the step ended, or empty if it isn't done. */
  public Optional<Instant> endedAt() {
    return json().instant("ended_at");
  }

  /** Returns the end of a sleep, or the deadline of a group or an event. */
  public Optional<Instant> until() {
    return json().instant("until");
  }

  /** Returns the stored value, or null. Values are deleted when the execution completes. */
  public @Nullable Object result() {
    return json().value("result");
  }

  /** Returns the number of children in a group. */
  public int children() {
    return number("total");
  }

  /** Returns the number of children that have ended with this outcome. */
  public int children(Outcome outcome) {
    return number(EnumNames.of(outcome));
  }

  /** Returns the number of children that haven't ended. */
  public int openChildren() {
    return number("open");
  }

  private int number(String name) {
    return Math.toIntExact(json().integer(name).orElse(0L));
  }
}
