package io.scheduleddb.web.endpoint.common;

import io.scheduleddb.api.job.JobId;
import java.util.List;

/// Words the warning about a change of exclusions that moves runs into the past.
public final class PastMoves {
  private PastMoves() {}

  /// Returns the warning about these jobs, if there are any.
  public static List<String> warnings(List<JobId> jobs) {
    if (jobs.isEmpty()) {
      return List.of();
    }
    String others = jobs.size() == 1 ? "" : " and at least " + (jobs.size() - 1) + " more";
    return List.of(
        "this change moves the next run of job %s%s to a time that has passed, so it runs at once, or when it is resumed, unless its misfire_policy or misfire_max_age drops it"
            .formatted(jobs.getFirst().name(), others));
  }
}
