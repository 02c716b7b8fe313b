package io.scheduleddb.discovery;

import jakarta.json.JsonObject;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Thrown when the API server responds with an error.
final class ApiServerException extends IOException {
  private static final long serialVersionUID = 1L;
  private static final int GONE = 410;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int FIRST_SERVER_ERROR = 500;

  private final int status;

  private ApiServerException(int status, String message) {
    super(status + " " + message);
    this.status = status;
  }

  /// @param body a `Status` object, or an arbitrary response from a proxy
  static ApiServerException of(int status, @Nullable String body) {
    try {
      return of(status, ApiServer.object(body == null ? "" : body));
    } catch (IOException e) {
      return new ApiServerException(status, "");
    }
  }

  static ApiServerException of(int status, JsonObject body) {
    return new ApiServerException(body.getInt("code", status), body.getString("message", ""));
  }

  /// Returns whether the requested resource version has expired.
  boolean isGone() {
    return status == GONE;
  }

  /// Returns whether the server was overloaded or failed, as opposed to rejecting the request.
  boolean isRetryable() {
    return status == TOO_MANY_REQUESTS || status >= FIRST_SERVER_ERROR;
  }
}
