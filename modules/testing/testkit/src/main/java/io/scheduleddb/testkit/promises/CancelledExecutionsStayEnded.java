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
/// is redelivered. A recurring job continues with a later time. An earlier leader may call until
/// the takeover, for which the response waits; [StoppedCallsNeverStart] checks that it stops then.
final class CancelledExecutionsStayEnded extends Promise {
  private record Key(JobHistory job, Instant due) {}

  /// @param redeliveries the number of redeliveries that preceded the cancellation
  private record Cancellation(long term, int redeliveries) {}

  private final Map<Key, Cancellation> cancelled = new HashMap<>();

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.command() instanceof ManualRunCommand.CancelExecution cancel
        && logged.reply() instanceof Reply.Done
        && !cancel.inFlight().contains(cancel.due())) {
      cancelled.put(
          new Key(history, cancel.due()),
          new Cancellation(logged.position().term(), history.redeliveries().times(cancel.due())));
    }
  }

  @Override
  void recorded(Job job, List<Execution> newest, JobHistory history) {
    Instant next =
        job.status() == JobStatus.PENDING && job.spec().schedule().recurring()
            ? job.nextDue()
            : null;
    // One that an earlier leader may be calling stays open until the takeover.
    boolean hasEnded = newest.stream().anyMatch(execution -> execution.due().equals(next));
    check(
        next == null || !hasEnded || !cancelled.containsKey(new Key(history, next)),
        "the job's next execution is one that was cancelled",
        job,
        history);
  }

  @Override
  void started(SeenCall call, JobHistory history) {
    Instant due = call.delivery().due();
    Cancellation cancellation = cancelled.get(new Key(history, due));
    check(
        cancellation == null
            || call.epoch() < cancellation.term()
            || history.redeliveries().times(due) > cancellation.redeliveries(),
        "started after its execution was cancelled",
        call,
        history);
  }
}
