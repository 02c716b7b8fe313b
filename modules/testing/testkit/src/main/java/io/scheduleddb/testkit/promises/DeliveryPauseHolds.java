package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// No call starts during a delivery pause or the pause of its queue. A pause is acknowledged when
/// the takeover from earlier leaders is complete, and from then on applies to them too.
///
/// An execution that becomes due during the pause must not end as `unknown`, even if nodes fail
/// during the pause. The exception is a failover that coincides with the start or end of the pause.
final class DeliveryPauseHolds extends Promise {
  /// How long after the start of a pause a deposed leader may still start calls.
  private static final Duration DEPOSED_REACH = Duration.ofMillis(6_250);

  /// For each slot, the epoch of the leader that currently holds its grant.
  private final Map<Long, Long> holders = new HashMap<>();

  /// The pauses that have ended. A pause is included only if the leader had already taken over all
  /// grants from earlier leaders when it ended.
  private final List<Ended> ended = new ArrayList<>();

  private @Nullable LogEntry pause;
  private long newest = -1;

  /// The term in which each paused queue was paused.
  private final Map<String, Long> pausedQueues = new HashMap<>();

  /// The newest term whose takeover is complete.
  private long takenOver;

  private record Ended(Instant from, Instant to, long term) {}

  @Override
  void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    if (entry.position().index() > newest) {
      newest = entry.position().index();
      long term = entry.position().term();
      for (int i = 0; i < replies.size(); i++) {
        observe(entry.commands().get(i).unwrapped(), replies.get(i) instanceof Reply.Done, entry);
        if (replies.get(i) instanceof Reply.QueueSet(var queue, _)) {
          pausedQueues.compute(queue.name(), (_, _) -> queue.paused() ? term : null);
        }
      }
      checkGrants(node);
      if (holders.isEmpty() || holders.containsValue(term)) {
        takenOver = term;
      }
    }
  }

  /// No grant during a pause marks the entries that the pause has held back as uncertain.
  private void checkGrants(SimulatedNode node) {
    if (pause == null) {
      return;
    }
    for (Grant grant : node.reader().grants()) {
      check(
          grant.fence() != newest
              || grant.uncertainUntil() == null
              || !grant.uncertainUntil().isAfter(pause.time().plus(DEPOSED_REACH)),
          "a grant during a delivery pause made later entries uncertain",
          grant);
    }
  }

  private void observe(Command command, boolean done, LogEntry entry) {
    switch (command) {
      case SlotCommand.GrantSlot grant when done -> holders.put(grant.slot(), grant.epoch());
      case SlotCommand.CloseSlot close when done -> holders.remove(close.slot());
      case SlotCommand.RelinquishGrants release ->
          holders.values().removeIf(epoch -> epoch == release.epoch());
      case PauseCommand.PauseDeliveries _ -> pause = pause == null ? entry : pause;
      case PauseCommand.ResumeDeliveries _ -> resume(entry);
      case QueueCommand.DeleteQueue delete -> pausedQueues.remove(delete.name());
      case NamespaceCommand.DeleteNamespace delete ->
          pausedQueues.keySet().removeIf(delete.name()::has);
      default -> {}
    }
  }

  private void resume(LogEntry entry) {
    long term = entry.position().term();
    if (pause != null && holders.values().stream().allMatch(epoch -> epoch == term)) {
      ended.add(new Ended(pause.time().plus(DEPOSED_REACH), entry.time(), term));
    }
    pause = null;
  }

  @Override
  void started(SeenCall call, JobHistory history) {
    check(
        pause == null || isBeforeAcknowledgment(call, pause.position().term()),
        "a call started during a delivery pause",
        call);
  }

  @Override
  void startedOn(SimulatedNode node, SeenCall call, JobHistory history) {
    Job job = node.reader().job(history.id());
    Long term = job == null ? null : pausedQueues.get(job.spec().placement().name());
    check(
        term == null || isBeforeAcknowledgment(call, term),
        "a call started during a queue pause",
        call);
  }

  private boolean isBeforeAcknowledgment(SeenCall call, long termOfPause) {
    return call.epoch() < termOfPause && takenOver < termOfPause;
  }

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.command() instanceof ExecutionCommand.SkipExecutions skip
        && skip.outcome() == Outcome.UNKNOWN
        && !history.calls().hasStarted(skip.entry().due())) {
      Instant at = skip.entry().at();
      for (Ended each : ended) {
        boolean heldBack = at.isAfter(each.from) && at.isBefore(each.to);
        check(
            !heldBack || logged.position().term() != each.term,
            "an execution that was due during a delivery pause ended as unknown",
            skip,
            each);
      }
    }
  }
}
