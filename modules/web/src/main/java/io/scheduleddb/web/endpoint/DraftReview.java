package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.web.binding.CallerIdentityCheck;
import io.scheduleddb.web.binding.SecretWarnings;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;

/// Checks the jobs of one request against the caller's rights, and collects warnings about them.
final class DraftReview {
  private final CallerIdentityCheck identity;
  private final SecretWarnings secrets;

  DraftReview(ApiRequest exchange) {
    secrets = new SecretWarnings(exchange.parts().services().secrets(), exchange.namespace());
    identity = exchange.identityCheck();
  }

  /// Checks that the caller may store the job.
  ///
  /// @throws io.scheduleddb.api.ProblemException if the job's body, token or signature would
  ///   impersonate another team or queue
  void check(JobDraft draft) {
    identity.require(draft);
    secrets.check(draft);
  }

  /// Adds the warnings about all checked jobs to `response`.
  ApiResponse warned(ApiResponse response) {
    return response.warning(secrets.warnings());
  }
}
