package io.scheduleddb.api.job;

import java.util.Locale;

/// Why an attempt failed.
public enum ErrorType {
  /// The response was not complete within the job's timeout.
  TIMEOUT,
  /// The connection was refused, reset or lost.
  CONNECTION_ERROR,
  /// The host name could not be resolved.
  DNS_ERROR,
  /// The TLS handshake failed.
  TLS_ERROR,
  /// The receiver responded with a status other than 2xx.
  HTTP_ERROR,
  /// This server is not allowed to call the target.
  BLOCKED,
  /// The call was aborted, for example by a shutdown.
  CANCELLED,
  /// Any other error.
  UNKNOWN;

  /// Returns the name used in the API.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
