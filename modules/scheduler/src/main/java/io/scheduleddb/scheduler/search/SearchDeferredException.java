package io.scheduleddb.scheduler.search;

import io.scheduleddb.api.job.JobId;

/// Aborts a decision of the dispatcher that needs an expensive search. See [DeferredSearches].
public final class SearchDeferredException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient JobId job;
  private final transient Query query;

  SearchDeferredException(JobId job, Query query) {
    super(null, null, false, false);
    this.job = job;
    this.query = query;
  }

  /// Returns the job whose schedule must be searched.
  public JobId job() {
    return job;
  }

  Query query() {
    return query;
  }
}
