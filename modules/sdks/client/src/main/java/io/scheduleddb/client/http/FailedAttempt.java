package io.scheduleddb.client.http;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.GeneralSecurityException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * The reason why an attempt got no response.
 *
 * @param mayHaveArrived whether the node may have received the request
 * @param isPermanent whether retrying is pointless
 */
public record FailedAttempt(
    String reason, boolean mayHaveArrived, boolean isPermanent, Throwable cause) {
  /** Classifies an exception from the JDK's HTTP client. */
  public static FailedAttempt of(Throwable thrown) {
    Throwable cause = thrown;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause instanceof HttpConnectTimeoutException) {
      return new FailedAttempt("connection timed out", false, false, cause);
    }
    if (cause instanceof ConnectException) {
      return new FailedAttempt(refusal(cause), false, false, cause);
    }
    if (cause instanceof SSLHandshakeException) {
      return new FailedAttempt(
          "TLS handshake failed: " + deepest(cause), false, !wasClosed(cause), cause);
    }
    if (cause instanceof HttpTimeoutException || cause instanceof TimeoutException) {
      return new FailedAttempt("response timed out", true, false, cause);
    }
    boolean isExpected = cause instanceof IOException;
    return new FailedAttempt("the connection failed: " + deepest(cause), true, !isExpected, cause);
  }

  /**
   * Returns whether a handshake ended with its connection, as at a load balancer without a backend,
   * and wasn't refused by either side. Only the JDK's message identifies an orderly close.
   */
  private static boolean wasClosed(Throwable handshake) {
    for (Throwable each = handshake; each != null; each = each.getCause()) {
      if (each instanceof GeneralSecurityException) {
        return false;
      }
      if (each instanceof SSLException
          ? String.valueOf(each.getMessage()).startsWith("Remote host ")
          : each instanceof IOException) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the connection or the response timed out. */
  boolean isTimeout() {
    return cause instanceof TimeoutException || cause instanceof HttpTimeoutException;
  }

  /** Returns whether the request was sent and then timed out. */
  boolean isResponseTimeout() {
    return isTimeout() && mayHaveArrived;
  }

  /** Describes a connection failure, for which the JDK's client provides no message. */
  private static String refusal(Throwable thrown) {
    for (Throwable each = thrown; each != null; each = each.getCause()) {
      if (each instanceof UnresolvedAddressException || each instanceof UnknownHostException) {
        return "unknown host";
      }
    }
    String message = thrown.getMessage();
    return message == null ? "connection refused" : message;
  }

  private static String deepest(Throwable thrown) {
    Throwable cause = thrown;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
  }
}
