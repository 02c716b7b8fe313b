package io.scheduleddb.web.endpoint.execution;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.ScanBudget;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.OverviewService;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.QueryParameters;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// `GET /executions/counts`. It counts with the searches of the lists, so the two always agree, and
/// writes maintain no counter.
public final class ExecutionCountEndpoints {
  public static final Set<String> QUERY =
      ExecutionQuery.parameters("status", QueryParameters.CONSISTENCY);

  private static final int MAX_COUNTED = 10_000;

  /// Each state has its own time, so that a long search for one leaves time for the others.
  private static final Duration TIME_PER_STATE = Duration.ofMillis(120);

  private ExecutionCountEndpoints() {}

  public static ApiResponse count(ApiRequest request) {
    HistoryEntry.Filter failed = ExecutionQuery.readFinished(request);
    request.catchUp(request.awaitConsistency());
    ExecutionService executions = request.parts().services().executions();
    Map<String, OverviewService.Matches> counts = new LinkedHashMap<>();
    for (ExecutionProgress.Kind state : ExecutionQuery.OPEN) {
      counts.put(state.text(), executions.countOpen(failed, state, MAX_COUNTED, budget()));
    }
    counts.put("failed", executions.countFinished(failed, MAX_COUNTED, budget()));
    counts.put(
        "completed",
        executions.countFinished(failed.with(Set.of(Outcome.COMPLETED)), MAX_COUNTED, budget()));

    JsonBuffer out = new JsonBuffer().open('{');
    counts.forEach((state, matches) -> out.name(state).number(matches.count()));
    counts.values().removeIf(OverviewService.Matches::complete);
    out.name("incomplete").open('[');
    counts.keySet().forEach(out::text);
    return ApiResponse.ok(out.close(']').close('}'));
  }

  private static BooleanSupplier budget() {
    return new ScanBudget(TIME_PER_STATE)::hasTime;
  }
}
