package io.scheduleddb.delivery;

import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.delivery.connection.HandshakeException;
import io.scheduleddb.delivery.egress.BlockedTargetException;
import io.scheduleddb.delivery.response.Excerpt;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;

/// The reason why a call failed, as recorded in the history. Messages name the receiver and the
/// error, but never a header, payload or path, which may contain secrets.
record CallFailure(ErrorType type, String message) {
  private static final int MAX_MESSAGE_CHARS = 500;

  CallFailure {
    message = Excerpt.line(message, MAX_MESSAGE_CHARS);
  }

  static CallFailure status(String receiver, int status) {
    return new CallFailure(ErrorType.HTTP_ERROR, receiver + " answered " + status);
  }

  static CallFailure timeout(String receiver, long millis, int status) {
    String what = status == 0 ? "no response" : "no complete response after status " + status;
    return new CallFailure(ErrorType.TIMEOUT, receiver + ": " + what + " within " + millis + " ms");
  }

  static CallFailure cancelled(String receiver) {
    return new CallFailure(
        ErrorType.CANCELLED, receiver + ": aborted because this node is shutting down");
  }

  /// Classifies an exception from a call to `receiver`.
  ///
  /// @param responseStarted whether any part of a response had arrived
  static CallFailure of(Throwable thrown, String receiver, boolean responseStarted) {
    return switch (thrown) {
      case UnknownHostException e ->
          new CallFailure(ErrorType.DNS_ERROR, receiver + ": the host name has no address");
      case HandshakeException e ->
          new CallFailure(ErrorType.TLS_ERROR, receiver + ": " + messageOf(e));
      case SSLException e -> new CallFailure(ErrorType.TLS_ERROR, receiver + ": " + messageOf(e));
      case EOFException e -> closed(receiver, responseStarted);
      case IOException e ->
          new CallFailure(ErrorType.CONNECTION_ERROR, receiver + ": " + messageOf(e));
      case BlockedTargetException e ->
          new CallFailure(ErrorType.BLOCKED, receiver + ": " + e.getMessage());
      case TokenRequestException e -> e.failure();
      case MalformedTargetException e ->
          new CallFailure(ErrorType.UNKNOWN, receiver + ": " + e.getMessage());
      default ->
          new CallFailure(ErrorType.UNKNOWN, receiver + ": " + thrown.getClass().getSimpleName());
    };
  }

  private static CallFailure closed(String receiver, boolean responseStarted) {
    String when = responseStarted ? "in the middle of the response" : "before a response";
    return new CallFailure(ErrorType.CONNECTION_ERROR, receiver + ": connection closed " + when);
  }

  private static String messageOf(IOException e) {
    return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
  }
}
