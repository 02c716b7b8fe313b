package io.scheduleddb.api.codec;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.ErrorType;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Encodes the result of a call for the log and for other nodes, as the `Result` message of
/// `log.proto`.
public final class AttemptResultCodec {
  private AttemptResultCodec() {}

  public static void write(ProtoWriter out, Attempt.Result result) {
    out.time(1, result.startedAt());
    out.time(2, result.endedAt());
    out.number(3, result.httpStatus());
    out.maybeText(4, result.excerpt());
    ErrorType errorType = result.errorType();
    if (errorType != null) {
      out.maybeNumber(5, ProtoEnums.ERROR_TYPE.number(errorType));
    }
    out.maybeText(6, result.errorMessage());
    out.maybeSpan(7, result.retryAfter());
  }

  public static Attempt.Result read(ProtoReader in) {
    Instant started = Instant.EPOCH;
    Instant ended = Instant.EPOCH;
    int status = 0;
    @Nullable String excerpt = null;
    @Nullable ErrorType type = null;
    @Nullable String message = null;
    @Nullable Duration retryAfter = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> started = in.time();
        case 2 -> ended = in.time();
        case 3 -> status = in.small();
        case 4 -> excerpt = in.text();
        case 5 -> type = ProtoEnums.ERROR_TYPE.read(in);
        case 6 -> message = in.text();
        case 7 -> retryAfter = in.span();
        default -> in.skip();
      }
    }
    return new Attempt.Result(started, ended, status, excerpt, type, message, retryAfter);
  }
}
