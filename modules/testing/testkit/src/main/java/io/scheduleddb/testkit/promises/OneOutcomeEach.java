package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.FinalJobState;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.model.SpecPhase;
import java.time.Instant;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Every due execution gets exactly one permanent outcome, after which no call is made for it.
final class OneOutcomeEach extends Promise {
  /// For each time that a one-time job was given, the last trigger that may have run in its place.
  private final IdentityHashMap<SpecPhase, Instant> triggered = new IdentityHashMap<>();

  /// The jobs whose current pause holds retries.
  private final Set<JobHistory> holding = new HashSet<>();

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (history.mayPause(logged)) {
      holding.add(history);
    }
    if (logged.reply() instanceof Reply.Changed(Job job)) {
      if (job.status() != JobStatus.PAUSED) {
        holding.remove(history);
      } else if (logged.command() instanceof PauseCommand.PauseJob pause && pause.holdsRetries()) {
        holding.add(history);
      }
    }
    if (logged.command() instanceof ManualRunCommand.TriggerJob
        && logged.reply() instanceof Reply.Placed placed
        && placed.due().equals(placed.job().nextDue())) {
      triggered.put(history.phases().getLast(), placed.due());
    }
  }

  @Override
  void arrived(SeenCall call, JobHistory history) {
    Outcome outcome = history.attempts().outcomes().get(call.due());
    check(outcome == null, "sent although it has an outcome", outcome, call);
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
      boolean isHeld = holding.contains(history) && ending.held().contains(execution.due());
      boolean waits =
          (execution.origin().isRedeliveryOrBackfill() || deferred || isHeld)
              && ending.job().status() == JobStatus.PAUSED;
      check(
          waits || execution.outcome() != null,
          "an execution is still open after the quiet period",
          execution,
          history);
    }
    if (ending.stored() != null && !history.recurring()) {
      JobStatus status = ending.job().status();
      boolean waits = status == JobStatus.PAUSED && history.mayBePaused();
      SpecPhase phase = history.phases().getLast();
      Instant due = triggered.getOrDefault(phase, Objects.requireNonNull(phase.job().nextDue()));
      // Each new time can add an execution.
      boolean one =
          history.scheduled(List.copyOf(ending.recorded())).size() <= history.phases().size();
      check(
          waits || (one && ending.recorded().contains(due)),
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
