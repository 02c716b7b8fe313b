package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.AttemptHistory;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.simulation.Exemption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// After "retry now" is accepted, each execution that was waiting for a retry starts its next
/// attempt without waiting for the backoff. That attempt has the next attempt number.
final class RetriesStartOnRequest extends Promise {
  /// During a failover, "retry now" doesn't move a retry that is due within this time, because the
  /// deposed leader may still start that retry.
  private static final Duration DEPOSED_REACH = Duration.ofMillis(6_250);

  private final Map<Execution, Failure> waiting = new HashMap<>();

  private record Execution(long job, Instant due) {}

  /// @param requestedAt when "retry now" was first accepted after this attempt; null if it wasn't
  private record Failure(SlotEntry attempt, @Nullable Instant requestedAt) {}

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.command() instanceof ManualRunCommand.RetryJob retry
        && logged.reply() instanceof Reply.Changed changed) {
      // Ignore attempts that were in flight when the request was made. Their result can appear in
      // the log just before the request.
      waiting.replaceAll((execution, failure) ->
          execution.job == changed.job().number()
                  && failure.requestedAt == null
                  && AttemptHistory.isSelected(retry, execution.due)
                  && !retry.inFlight().contains(execution.due)
              ? new Failure(failure.attempt, logged.time())
              : failure);
    } else if (logged.command() instanceof PauseCommand.PauseJob pause
        && pause.holdsRetries()
        && logged.reply() instanceof Reply.Changed changed) {
      // The pause also holds a retry that was requested, but hasn't started.
      waiting.replaceAll((execution, failure) ->
          execution.job == changed.job().number() ? new Failure(failure.attempt, null) : failure);
    } else if (logged.command() instanceof ExecutionCommand.RecordAttempt record
        && logged.reply() instanceof Reply.Done) {
      recorded(record, history);
    }
  }

  private void recorded(ExecutionCommand.RecordAttempt record, JobHistory history) {
    SlotEntry entry = record.entry();
    Execution execution = new Execution(entry.job(), entry.due());
    Failure before = waiting.remove(execution);
    if (before != null
        && before.requestedAt != null
        && before.attempt.cause().equals(entry.cause())) {
      check(
          entry.attempt() == before.attempt.attempt() + 1,
          "the retry has the wrong attempt number",
          before,
          record);
      boolean prompt = !entry.at().isAfter(before.requestedAt.plus(DEPOSED_REACH));
      boolean queued =
          history.specOf(record.attempt()).placement().waits()
              || history.exemptions().covers(entry.due(), Exemption.PLACEMENT_CHANGED);
      check(prompt || queued, "the retry waited for its backoff", before, record);
    }
    if (record.verdict() instanceof ExecutionCommand.Verdict.Retry) {
      waiting.put(execution, new Failure(entry, null));
    }
  }
}
