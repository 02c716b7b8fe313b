package io.scheduleddb.api.delivery;

import io.scheduleddb.api.job.ErrorType;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/// One try to deliver an occurrence, as it is kept in the ledger.
///
/// @param number 1 for the first
/// @param node the id of the node that made the call
/// @param fence the call's `Scheduled-Fence`; before log format 18, the log index of its grant
/// @param lateness from the instant the attempt was to start until it did
/// @param result what came of it
/// @param waited how long it stood in line before that instant, for its queue or for other jobs
///   with its key
public record Attempt(
    int number, String node, long fence, Duration lateness, Result result, Duration waited) {
  /// One that didn't wait.
  public Attempt(int number, String node, long fence, Duration lateness, Result result) {
    this(number, node, fence, lateness, result, Duration.ZERO);
  }

  /// The same without what the receiver asked for.
  public Attempt withoutRetryAfter() {
    Result less =
        new Result(
            result.startedAt,
            result.endedAt,
            result.httpStatus,
            result.excerpt,
            result.errorType,
            result.errorMessage,
            null);
    return new Attempt(number, node, fence, lateness, less, waited);
  }

  /// Roughly how much text there is in it, in characters.
  public int length() {
    int length = node.length();
    length += result.excerpt == null ? 0 : result.excerpt.length();
    return length + (result.errorMessage == null ? 0 : result.errorMessage.length());
  }

  /// What came of a call. Instants are cut to whole milliseconds, as everything that is logged, and
  /// `retryAfter` is rounded up: a receiver that names a date isn't called before.
  ///
  /// @param httpStatus the status of the response, 0 when there was none
  /// @param excerpt the first 1024 bytes of the response, as far as they are UTF-8 text; null when
  ///   there was no body
  /// @param errorType null when the receiver answered 2xx
  /// @param errorMessage one line of at most 500 characters
  /// @param retryAfter what the receiver asked for, measured from `endedAt`
  public record Result(
      Instant startedAt,
      Instant endedAt,
      int httpStatus,
      @Nullable String excerpt,
      @Nullable ErrorType errorType,
      @Nullable String errorMessage,
      @Nullable Duration retryAfter) {
    private static final long NANOS_IN_MILLI = 1_000_000;

    public Result {
      startedAt = startedAt.truncatedTo(ChronoUnit.MILLIS);
      endedAt = endedAt.truncatedTo(ChronoUnit.MILLIS);
      retryAfter =
          retryAfter == null
              ? null
              : retryAfter.plusNanos(NANOS_IN_MILLI - 1).truncatedTo(ChronoUnit.MILLIS);
    }

    public Duration responseTime() {
      return Duration.between(startedAt, endedAt);
    }
  }
}
