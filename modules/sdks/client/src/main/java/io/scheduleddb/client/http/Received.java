package io.scheduleddb.client.http;

import java.net.http.HttpHeaders;

/** The response to one attempt. */
record Received(int status, HttpHeaders headers, ResponseBody body) {
  /**
   * Returns whether a node or proxy reports with this status that it is temporarily unavailable.
   */
  static boolean isUnavailable(int status) {
    return status == 502 || status == 503 || status == 504;
  }

  boolean isUnavailable() {
    return isUnavailable(status);
  }

  /** Returns whether a proxy or a quota has refused the request, which then had no effect. */
  boolean isTooMany() {
    return status == 429;
  }

  /** Returns whether a node has reported an exceeded quota, which applies on all nodes. */
  boolean isQuota() {
    return isTooMany()
        && headers.firstValue("Content-Type").orElse("").startsWith("application/problem+json");
  }

  /** Returns whether a change can get this response because another attempt has succeeded. */
  boolean isConflict() {
    return status == 404 || status == 409 || status == 412;
  }

  long retryAfterMs() {
    String value = headers.firstValue("Retry-After").orElse("");
    return value.matches("\\d{1,6}") ? Long.parseLong(value) * 1000 : 0;
  }
}
