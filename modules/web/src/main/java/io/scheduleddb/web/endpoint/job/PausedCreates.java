package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.web.http.ApiRequest;

/// The parameter `paused`, which pauses the jobs that a request creates.
final class PausedCreates {
  private PausedCreates() {}

  static boolean areRequested(ApiRequest exchange) {
    return exchange.query().bool("paused");
  }

  /// Returns `draft`, paused if the request asks for that.
  static JobDraft mark(JobDraft draft, ApiRequest exchange) {
    return areRequested(exchange) ? draft.paused() : draft;
  }
}
