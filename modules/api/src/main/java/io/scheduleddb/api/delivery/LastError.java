package io.scheduleddb.api.delivery;

import io.scheduleddb.api.job.ErrorType;
import org.jspecify.annotations.Nullable;

/// The error of an execution: that of its last attempt or, without an attempt, its reason.
///
/// @param httpStatus 0 if there was no response
public record LastError(@Nullable ErrorType type, int httpStatus, @Nullable String message) {
  /// Returns the error of an execution that has no attempts.
  public static LastError ofReason(@Nullable String reason) {
    return new LastError(null, 0, reason);
  }

  public static LastError of(Attempt last) {
    Attempt.Result result = last.result();
    return new LastError(result.errorType(), result.httpStatus(), result.errorMessage());
  }

  public static LastError of(Execution execution) {
    return execution.attempts().isEmpty()
        ? ofReason(execution.reason())
        : of(execution.attempts().getLast());
  }

  /// Returns the message, or else the type. The text is empty if there is no error.
  public String text() {
    return message != null && !message.isEmpty() ? message : type == null ? "" : type.text();
  }

  public ErrorGroup group() {
    return ErrorGroup.of(type, httpStatus, text());
  }
}
