package io.scheduleddb.link;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.telemetry.Telemetry.RequestResult;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

/// Interprets responses and request failures.
final class PeerResponses {
  private PeerResponses() {}

  /// Returns the body of a 2xx response. Throws a [ProblemException] for a rejection, and a
  /// [PeerLinkException] for a response that no node would send.
  static byte[] body(String address, HttpResponse<byte[]> response) {
    return body(address, PeerResponse.of(response));
  }

  static byte[] body(String address, PeerResponse response) {
    int status = response.status();
    if (status >= 200 && status < 300) {
      return response.body();
    }
    if (response.contentType().startsWith("application/problem+json")) {
      try {
        throw new ProblemException(PeerJsonCodec.problem(response.body()));
      } catch (IllegalArgumentException e) {
        throw badResponse(address, "responded with " + status + ": " + e.getMessage());
      }
    }
    throw badResponse(address, "responded with " + status + ", which is not a node's response");
  }

  static RequestResult kind(RuntimeException failure) {
    return failure instanceof ProblemException ? RequestResult.REFUSED : RequestResult.FAILED;
  }

  /// Returns the failure for a missing or invalid response to a request that may have been sent.
  static PeerLinkException badResponse(String address, String message) {
    return new PeerLinkException(address + " " + message, true);
  }

  /// Converts the exception of a request that got no response to a [PeerLinkException].
  ///
  /// Only a failure to connect proves that the request wasn't sent. If a persistent connection
  /// closes before the response arrives, the other node may have received the request. The HTTP
  /// client itself never retries a `POST` or `DELETE`.
  static PeerLinkException failure(String address, Throwable thrown) {
    Throwable cause =
        thrown instanceof CompletionException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    return switch (cause) {
      case PeerLinkException failure -> failure;
      case HttpConnectTimeoutException e -> unsent(address, "is unreachable: connect timed out");
      case ConnectException e -> unsent(address, "is unreachable: " + reason(e));
      case HttpTimeoutException e -> badResponse(address, "did not respond in time");
      case TimeoutException e -> badResponse(address, "did not respond in time");
      case IOException e when isInvalidStatusLine(e) ->
          badResponse(
              address,
              "sent a response that isn't HTTP. If that node uses TLS, set the same TLS settings"
                  + " here, or connect with an https:// URL");
      default -> badResponse(address, "sent no complete response: " + cause);
    };
  }

  /// Recognizes the failure that a TLS alert causes on a plain connection. The HTTP client has no
  /// exception type for it.
  private static boolean isInvalidStatusLine(IOException e) {
    return String.valueOf(e.getMessage()).contains("status line");
  }

  /// Returns the root cause's message. The HTTP client wraps it in exceptions that have no message.
  private static String reason(ConnectException e) {
    Throwable deepest = e;
    while (deepest.getCause() != null) {
      deepest = deepest.getCause();
    }
    return deepest.getMessage() == null ? "connection refused" : deepest.getMessage();
  }

  private static PeerLinkException unsent(String address, String message) {
    return new PeerLinkException(address + " " + message, false);
  }
}
