package io.scheduleddb.api.step;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Recognizes the ordinary steps and waits from which the SDKs build `tryStep` and `waitForAny`.
/// Descriptions of an execution use this. The state machine knows only [#GIVEN_UP].
public final class CallConventions {
  /// Follows the name of a `tryStep` in the name of the sleep between its tries.
  public static final String BACKOFF = " (backoff)";

  /// The only member of the value of a failed try.
  public static final String FAILED = "(failed)";

  /// Follows the name of a step in the name of the empty step that marks its final failure.
  public static final String GIVEN_UP = " (failed)";

  /// Follows the name of a `waitForAny` in the name of the step that stores its winner.
  public static final String DECISION = " (decision)";

  private static final String DEADLINE = " (deadline)";

  /// The SDKs aim for 365 days, less the time that is left of their lease.
  private static final Duration MIN_OPEN_TIME = Duration.ofDays(300);

  private CallConventions() {}

  /// Returns the name of the `waitForAny` whose deadline a sleep is, or null.
  public static @Nullable String callOfDeadline(String sleep) {
    return sleep.endsWith(DEADLINE) ? sleep.substring(0, sleep.length() - DEADLINE.length()) : null;
  }

  /// Returns whether a wait for an event lasts as long as those of `waitForAny`. It is one of them
  /// if it also began at the same time as a deadline.
  public static boolean isOpenEnded(Instant scheduledAt, @Nullable Instant until) {
    return until != null && until.isAfter(scheduledAt.plus(MIN_OPEN_TIME));
  }
}
