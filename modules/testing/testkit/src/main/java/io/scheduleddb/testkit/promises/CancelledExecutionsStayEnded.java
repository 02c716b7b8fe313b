package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenCall;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Once an execution has been cancelled with no attempt in flight, no call of it starts unless it
/// is redelivered. A recurring job continues with a later time.
final class CancelledExecutionsStayEnded extends Promise {
  private record Key(JobHistory job, Instant due) {}

  /// For each cancelled execution, the number of redeliveries that preceded the cancellation.
  private final Map<Key, Integer> cancelled = new HashMap<>();

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.command() instanceof ManualRunCommand.CancelExecution cancel
        && logged.reply() instanceof Reply.Done
        && !cancel.inFlight().contains(cancel.due())) {
      cancelled.put(new Key(history, cancel.due()), history.redeliveries().times(cancel.due()));
    }
  }

  @Override
  void recorded(Job job, List<Execution> newest, JobHistory history) {
    Instant next =
        job.status() == JobStatus.PENDING && job.spec().schedule().recurring()
            ? job.nextDue()
            : null;
    check(
        next == null || !cancelled.containsKey(new Key(history, next)),
        "the job's next execution is one that was cancelled",
        job,
        history);
  }

  @Override
  void started(SeenCall call, JobHistory history) {
    Instant due = call.delivery().due();
    Integer redeliveries = cancelled.get(new Key(history, due));
    check(
        redeliveries == null || history.redeliveries().times(due) > redeliveries,
        "started after its execution was cancelled",
        call,
        history);
  }
}
