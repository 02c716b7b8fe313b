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
  UNKNOWN,
  /// The lease reached its `work_timeout` or `heartbeat_timeout`.
  LEASE_EXPIRED,
  /// The holder of the lease reported a failure.
  WORK_FAILED;

  /// Returns whether only a lease can fail in this way.
  public boolean isOfLease() {
    return this == LEASE_EXPIRED || this == WORK_FAILED;
  }

  /// Returns the name used in the API.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
