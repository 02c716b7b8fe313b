package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.testkit.model.FinalJobState;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.SeenCall;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Every due execution gets exactly one permanent outcome, after which no call is made for it.
final class OneOutcomeEach extends Promise {
  @Override
  void arrived(SeenCall call, JobHistory history) {
    Outcome outcome = history.attempts().outcomes().get(call.due());
    // A late call of a deleted job can't be distinguished from a call of a new job with that id.
    boolean open = outcome == null || history.requests().mayBeDeleted();
    check(open, "sent although it has an outcome", outcome, call);
  }

  @Override
  void recorded(Job job, List<Execution> newest, JobHistory history) {
    Instant since = newest.isEmpty() ? Instant.MAX : newest.getLast().due();
    Set<Instant> listed = new HashSet<>();
    for (Execution execution : newest) {
      listed.add(execution.due());
      Outcome known = history.attempts().outcomes().get(execution.due());
      boolean same = known == null || known == execution.outcome();
      check(same, "the outcome changed", known, execution, history);
    }
    history
        .attempts()
        .outcomes()
        .forEach((due, outcome) -> {
          boolean kept = due.isBefore(since) || listed.contains(due);
          check(kept, "a recorded outcome disappeared", due, outcome, history);
        });
  }

  @Override
  void ended(FinalJobState ending, JobHistory history) {
    for (Execution execution : ending.executions()) {
      boolean deferred = !history.recurring() && history.deviations().isDeferred(execution.due());
      boolean waits =
          (execution.origin().isRedeliveryOrBackfill() || deferred)
              && ending.job().status() == JobStatus.PAUSED;
      check(
          waits || execution.outcome() != null,
          "an execution is still open after the quiet period",
          execution,
          history);
    }
    if (ending.stored() != null && !history.recurring()) {
      JobStatus status = ending.job().status();
      boolean waits = status == JobStatus.PAUSED && history.requests().disturbed();
      Instant due = Objects.requireNonNull(history.phases().getLast().job().nextDue());
      boolean one = history.requests().replaced() || ending.executions().size() == 1;
      check(
          waits || history.requests().triggered() || (one && ending.recorded().contains(due)),
          "a one-time job doesn't have exactly one outcome",
          ending,
          history);
      check(
          waits || status.isFinal(),
          "a one-time job is still active after its outcome",
          ending,
          history);
    }
  }
}
