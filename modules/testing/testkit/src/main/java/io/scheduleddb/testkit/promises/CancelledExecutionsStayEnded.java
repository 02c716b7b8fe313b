package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenCall;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/// Once an execution has been cancelled with no attempt in flight, no call of it starts unless it
/// is redelivered.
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
