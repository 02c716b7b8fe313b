package io.scheduleddb.web.endpoint.execution;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.web.http.ApiRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Warns if a redelivery repeats stored steps although no restart was requested. Executions must be
/// added before their redelivery, which discards those steps.
final class RestartWarnings {
  private static final int MAX_NAMED = 3;

  private final ApiRequest request;
  private final List<String> named = new ArrayList<>();
  private int count;

  RestartWarnings(ApiRequest request) {
    this.request = request;
  }

  /// Returns the warnings for one execution.
  static List<String> of(ApiRequest request, JobId id, Instant due) {
    RestartWarnings warnings = new RestartWarnings(request);
    try {
      warnings.add(request.parts().services().executions().execution(id, due, Consistency.LOCAL));
      return warnings.texts();
    } catch (ProblemException e) {
      return List.of(); // The redelivery reports the problem.
    }
  }

  void add(ExecutionService.Snapshot execution) {
    if (request.parts().services().steps().losesSteps(execution)) {
      count++;
      if (named.size() < MAX_NAMED && request.rights().mayRead()) {
        named.add(execution.id().name());
      }
    }
  }

  List<String> texts() {
    if (count == 0) {
      return List.of();
    }
    String jobs = String.join(", ", named) + (count > named.size() ? " and more" : "");
    return List.of(
        "the stored steps of %s%s run again, with other idempotency keys, because the job's handler or delivery has changed"
            .formatted(
                count == 1 ? "1 execution" : count + " executions",
                named.isEmpty() ? "" : " (" + jobs + ")"));
  }
}
