package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.testkit.model.FinalJobState;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.RedeliveryHistory;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.simulation.Exemption;
import java.time.Instant;
import java.util.Set;

/// Each redelivery or backfill either succeeds or uses up its attempts; no policy drops it. Its
/// attempt numbers continue from the earlier attempts, and a backfill runs from the oldest due time
/// to the newest.
final class RedeliveriesAreMade extends Promise {
  /// The outcomes that are allowed if the job wasn't cancelled.
  private static final Set<Outcome> TRIED =
      Set.of(Outcome.COMPLETED, Outcome.FAILED, Outcome.TIMEOUT, Outcome.UNKNOWN);

  @Override
  void started(SeenCall call, JobHistory history) {
    RedeliveryHistory redeliveries = history.redeliveries();
    int recorded = redeliveries.recorded(call.due());
    check(call.attempt() > recorded, "an attempt number was reused", recorded, call);
    boolean first = redeliveries.times(call.due()) > 0 && call.attempt() == recorded + 1;
    boolean ordered =
        history.spec().policies().overlap() != Overlap.ALLOW
            && first
            && history.calls().arrivals(call.due()).isEmpty();
    Instant before = ordered ? redeliveries.before(call.due()) : null;
    check(
        before == null,
        "a backfill started a due time before an earlier one had ended",
        before,
        call);
  }

  @Override
  void ended(FinalJobState ending, JobHistory history) {
    if (ending.stored() == null || ending.job().status() == JobStatus.PAUSED) {
      return;
    }
    for (Instant due : history.redeliveries().promised()) {
      boolean tried =
          ending.executions().stream()
              .filter(each -> each.due().equals(due))
              .anyMatch(each ->
                  (each.outcome() != null && TRIED.contains(each.outcome()))
                      || history.lifecycle().endedByCancellation(each));
      check(
          tried || history.exemptions().covers(due, Exemption.JOB_CANCELLED),
          "an accepted redelivery was never attempted",
          due,
          ending,
          history);
    }
  }
}
