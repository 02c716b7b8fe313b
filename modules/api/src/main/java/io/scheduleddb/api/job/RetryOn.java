package io.scheduleddb.api.job;

import io.scheduleddb.api.Invariant;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The complete list of failures that are retried. Any other failure ends the execution.
///
/// @param causes status codes (`404`), classes or ranges of them (`5xx`, `50x`, `500-504`), names
///   of [ErrorType]s, or [#USUAL]
public record RetryOn(List<String> causes) {
  /// The keyword for the default causes: calls without a complete response, 408, 425, 429, 5xx, and
  /// leases that fail or expire. See also [#includesBriefly].
  public static final String USUAL = "default";

  /// The error types that can be listed: those that have no status code and may be transient.
  public static final Set<String> ERRORS =
      Stream.of(
              ErrorType.TIMEOUT,
              ErrorType.CONNECTION_ERROR,
              ErrorType.DNS_ERROR,
              ErrorType.TLS_ERROR,
              ErrorType.UNKNOWN,
              ErrorType.LEASE_EXPIRED,
              ErrorType.WORK_FAILED)
          .map(ErrorType::text)
          .collect(Collectors.toUnmodifiableSet());

  private static final Pattern STATUSES =
      Pattern.compile("[345](\\d\\d|\\dx|xx)|[345]\\d\\d-[345]\\d\\d");

  /// The value for jobs that don't set `retry.on`.
  public static final RetryOn DEFAULT = new RetryOn(List.of(USUAL));

  public RetryOn {
    causes = List.copyOf(causes);
    causes.forEach(cause -> Invariant.check(isCause(cause), "cause of a retry", cause));
  }

  /// Returns whether a failure of a lease is listed by name.
  public boolean namesLeaseError() {
    return causes.contains(ErrorType.LEASE_EXPIRED.text())
        || causes.contains(ErrorType.WORK_FAILED.text());
  }

  /// Returns the single-line form that is stored.
  public String text() {
    return String.join(" ", causes);
  }

  /// Parses the output of [#text].
  public static RetryOn parse(String text) {
    return new RetryOn(text.isEmpty() ? List.of() : List.of(text.split(" ")));
  }

  /// Returns whether `text` is a cause in canonical form. A descending range is invalid.
  public static boolean isCause(String text) {
    return text.equals(USUAL)
        || ERRORS.contains(text)
        || (STATUSES.matcher(text).matches() && first(text) <= last(text));
  }

  /// Returns whether the given failure is retried.
  ///
  /// @param status 0 if there was no response
  public boolean includes(ErrorType error, int status) {
    return causes.stream().anyMatch(cause -> matches(cause, error, status));
  }

  /// Returns whether the given failure is retried when the call carried an OAuth access token. For
  /// such calls, the default causes also include 401, because the next attempt uses a new token.
  public boolean includesWithToken(ErrorType error, int status) {
    return includes(error, status)
        || (error == ErrorType.HTTP_ERROR && status == 401 && causes.contains(USUAL));
  }

  /// Returns whether the given failure is retried only for a limited time. The default causes
  /// include a 404 in that way, because it can mean either a deployment or a wrong URL.
  public boolean includesBriefly(ErrorType error, int status) {
    return error == ErrorType.HTTP_ERROR
        && status == 404
        && causes.contains(USUAL)
        && !includes(error, status);
  }

  private static boolean matches(String cause, ErrorType error, int status) {
    if (cause.equals(USUAL)) {
      return isRetriedByDefault(error, status);
    }
    return ERRORS.contains(cause)
        ? cause.equals(error.text())
        : error == ErrorType.HTTP_ERROR && first(cause) <= status && status <= last(cause);
  }

  private static boolean isRetriedByDefault(ErrorType error, int status) {
    return switch (error) {
      case TIMEOUT, CONNECTION_ERROR, DNS_ERROR, TLS_ERROR, UNKNOWN, LEASE_EXPIRED, WORK_FAILED ->
          true;
      case HTTP_ERROR -> status == 408 || status == 425 || status == 429 || status >= 500;
      case BLOCKED, CANCELLED -> false;
    };
  }

  private static int first(String statuses) {
    return Integer.parseInt(statuses.substring(0, 3).replace('x', '0'));
  }

  private static int last(String statuses) {
    return Integer.parseInt(statuses.substring(statuses.length() - 3).replace('x', '9'));
  }
}
