package io.scheduleddb.api.audit;

import org.jspecify.annotations.Nullable;

/// An audited request and its result.
///
/// @param subject the affected resource, such as a job ID or queue name; null if there is no single
///   named resource
/// @param count the number of resources that were changed or, for a rejection, the number of
///   similar requests that were rejected
public record AuditEntry(
    AuditedRequest request, @Nullable String subject, Result result, int count) {

  public enum Result {
    DONE("done"),
    /// The key was missing or invalid.
    UNAUTHORIZED("unauthorized"),
    /// The key lacks the required permission.
    FORBIDDEN("forbidden");

    private final String text;

    Result(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }
}
