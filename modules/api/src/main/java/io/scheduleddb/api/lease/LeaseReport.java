package io.scheduleddb.api.lease;

import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.delivery.AttemptOutput;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A message from the holder of a lease. Checkpoints and results are compact JSON text. A null
/// checkpoint, progress or message leaves the stored value as it is.
///
/// @param token as the holder sent it, so it may be forged or malformed
/// @param after asks for the waits that have ended after this `StoredStep.order`; null for none
/// @param failedStep the step whose error has failed the attempt, or null
/// @param marks texts that a step, wait or suspension adds to those of its execution
public record LeaseReport(
    String token,
    Action action,
    AttemptOutput output,
    @Nullable Integer after,
    @Nullable String failedStep,
    List<String> marks) {
  public static final int MAX_CHECKPOINT_BYTES = 4_096;
  public static final int MAX_MESSAGE_LENGTH = 1_024;

  /// The size of an error or the excerpt of a result, which is that of a stored response body.
  public static final int MAX_EXCERPT_BYTES = 1_024;

  public LeaseReport(String token, Action action) {
    this(token, action, AttemptOutput.NONE);
  }

  public LeaseReport(String token, Action action, AttemptOutput output) {
    this(token, action, output, null);
  }

  public LeaseReport(String token, Action action, AttemptOutput output, @Nullable Integer after) {
    this(token, action, output, after, null, List.of());
  }

  /// Returns whether it is a step or wait without any field that release 1.3 has added.
  public boolean isLegacy() {
    return (action instanceof SaveStep || action instanceof Wait)
        && after == null
        && marks.isEmpty();
  }

  /// What the holder reports.
  public sealed interface Action {}

  /// The work continues.
  ///
  /// @param progress from 0 to 1
  public record Heartbeat(
      @Nullable Double progress, @Nullable String message, @Nullable String checkpoint)
      implements Action {}

  /// The work has succeeded.
  ///
  /// @param result the excerpt; a longer result is in the report's output
  public record Complete(@Nullable String result) implements Action {}

  /// The attempt has failed.
  ///
  /// @param isFinal whether further attempts are pointless
  /// @param retryAfter has the effect of a `Retry-After` header
  /// @param isShutdown whether the worker stopped the handler in order to shut down
  /// @param isRateLimited whether the failure has the effect of a 429 with `retryAfter`
  /// @param holdsWholeQueue whether a rate limit applies to all keys of the queue
  public record Fail(
      @Nullable String error,
      boolean isFinal,
      @Nullable Duration retryAfter,
      @Nullable String result,
      @Nullable String checkpoint,
      boolean isShutdown,
      boolean isRateLimited,
      boolean holdsWholeQueue)
      implements Action {
    /// Creates a failure that no rate limit has caused.
    public Fail(
        @Nullable String error,
        boolean isFinal,
        @Nullable Duration retryAfter,
        @Nullable String result,
        @Nullable String checkpoint,
        boolean isShutdown) {
      this(error, isFinal, retryAfter, result, checkpoint, isShutdown, false, false);
    }

    /// Creates a failure of the work itself.
    public Fail(
        @Nullable String error,
        boolean isFinal,
        @Nullable Duration retryAfter,
        @Nullable String result,
        @Nullable String checkpoint) {
      this(error, isFinal, retryAfter, result, checkpoint, false);
    }

    /// Returns a copy without a result, and with at most `errorBytes` of the error.
    public Fail brief(int errorBytes) {
      return new Fail(
          error == null ? null : Utf8Text.head(error, errorBytes),
          isFinal,
          retryAfter,
          null,
          checkpoint,
          isShutdown,
          isRateLimited,
          holdsWholeQueue);
    }
  }

  /// A worker returns the execution to its queue, which doesn't count as an attempt.
  ///
  /// @param delay how long to wait before leasing the execution again
  /// @param isUndelivered whether it is [#UNDELIVERED]
  public record Release(Duration delay, @Nullable String checkpoint, boolean isUndelivered)
      implements Action {
    /// A node's own report that one response with the lease wasn't sent. The lease ends only if
    /// that holds for all responses with it, so this must never be sent twice for one of them.
    public static final Release UNDELIVERED = new Release(Duration.ZERO, null, true);

    public Release(Duration delay, @Nullable String checkpoint) {
      this(delay, checkpoint, false);
    }

    /// Returns the report for a lease that was taken for `poll`, but not sent to its worker. With a
    /// request ID, the worker may be getting the same lease from another node.
    public static Release ofUndelivered(LeaseRequest poll) {
      return poll.requestId() == null ? new Release(Duration.ZERO, null) : UNDELIVERED;
    }
  }

  /// Stores the value of a step, unless it has one, and acts as a heartbeat.
  ///
  /// @param isFailure whether the value describes an error that the handler has caught
  public record SaveStep(String name, String value, boolean isFailure) implements Action {
    public SaveStep(String name, String value) {
      this(name, value, false);
    }
  }

  /// A named wait. Its deadline is stored the first time that it is reported.
  public sealed interface Wait {
    String name();
  }

  /// Begins waits without ending the lease, and acts as a heartbeat.
  public record BeginWaits(List<Wait> waits) implements Action {
    public BeginWaits {
      waits = List.copyOf(waits);
    }
  }

  /// Ends the lease without ending the attempt. The handler runs again when any wait is over.
  public sealed interface Suspend extends Action {
    /// Returns the waits that begin with it, unless they have begun before.
    default List<Wait> waits() {
      return this instanceof Wait wait ? List.of(wait) : List.of();
    }

    /// Returns the snooze that is part of it, or null.
    default @Nullable Snooze snooze() {
      return this instanceof Snooze snooze ? snooze : null;
    }
  }

  /// Waits for a deadline.
  ///
  /// @param until null to use `delay`
  public record Sleep(String name, Duration delay, @Nullable Instant until)
      implements Suspend, Wait {}

  /// Seals a group, and waits until all of its children have ended.
  ///
  /// @param timeout null for the default, which counts from the time of the latest child
  public record AwaitChildren(String name, @Nullable Duration timeout) implements Suspend, Wait {}

  /// Waits until another caller stores a value under this name.
  public record AwaitEvent(String name, Duration timeout) implements Wait {}

  /// Waits without storing a step.
  public record Snooze(Duration delay, @Nullable String checkpoint) implements Suspend {}

  /// Waits for the first of several waits, and at most until the end of the snooze.
  public record AwaitAny(List<Wait> waits, @Nullable Snooze snooze) implements Suspend {
    public AwaitAny {
      waits = List.copyOf(waits);
    }
  }

  @Override
  public String toString() {
    return action.toString();
  }
}
