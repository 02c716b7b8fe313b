package io.scheduleddb.web.endpoint.job;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.web.http.ApiRequest;

/// The header `Scheduled-Db-Generated-Ids`, with which a client library marks the IDs that it has
/// generated. It is a header because older nodes ignore it, whereas they would reject a field.
///
/// @param flags a `0` or `1` for each job of the request; empty without the header
record GeneratedIds(String flags) {
  private static final HeaderName HEADER = HeaderNames.create("Scheduled-Db-Generated-Ids");

  static GeneratedIds of(ApiRequest exchange, int jobs) {
    Headers headers = exchange.request().headers();
    if (!headers.contains(HEADER)) {
      return new GeneratedIds("");
    }
    String flags = headers.get(HEADER).values();
    if (flags.length() != jobs || !flags.chars().allMatch(c -> c == '0' || c == '1')) {
      throw new ProblemException(
          Problem.Kind.INVALID_REQUEST,
          "Scheduled-Db-Generated-Ids must have one digit, 0 or 1, per job; the request has "
              + jobs);
    }
    return new GeneratedIds(flags);
  }

  JobDraft mark(int index, JobDraft draft) {
    return flags.startsWith("1", index) ? draft.withGeneratedId() : draft;
  }
}
