package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.simulation.Exemption;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.util.List;

/// A leader runs two executions of a job concurrently only if the overlap policy allows it. Under
/// `replace`, the earlier call is aborted.
///
/// A trigger can override the policy for the execution that it starts, and retries of other
/// executions can then run concurrently with the triggered one. Redeliveries and backfills wait for
/// scheduled executions, but scheduled executions don't wait for them.
final class OverlapsByPolicyOnly extends Promise {
  private static final Duration SKEW = Duration.ofMillis(SimulationSettings.CLOCK_OFF_MS);

  @Override
  void arrived(SeenCall call, JobHistory history) {
    Overlap policy = history.deviations().overlap(call.due(), history.spec().policies().overlap());
    boolean known = history.recurring() && history.redeliveries().times(call.due()) == 0;

    if (known && (policy == Overlap.SKIP || policy == Overlap.QUEUE)) {
      for (SeenCall other : history.calls().busy(call.now())) {
        check(
            mayOverlap(other, call, history),
            "two occurrences ran concurrently",
            other,
            call,
            history);
      }
    }
  }

  @Override
  void startedOn(SimulatedNode node, SeenCall call, JobHistory history) {
    if (history.redeliveries().times(call.due()) == 0) {
      return;
    }
    long job = history.created().number();
    SlotEntry entry = node.reader().openExecutions().entry(job, call.due());
    QueuePlacement placement = history.specOf(call).placement();
    if (entry != null
        && node.reader().queues().standing(placement, job, call.due()).ticket() == null) {
      checkWaited(entry, call.epoch(), history.calls().busy(call.now()), history);
    }
  }

  /// A redelivery that needs a queue waits before it enters the queue.
  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.command() instanceof QueueCommand.Enqueue enqueue
        && logged.reply() instanceof Reply.Done) {
      List<SeenCall> earlier =
          history.calls().busy(logged.time().plus(SKEW)).stream()
              .filter(call -> call.now().plus(SKEW).isBefore(enqueue.entry().at()))
              .toList();
      checkWaited(enqueue.entry(), logged.position().term(), earlier, history);
    }
  }

  /// Checks that a redelivery or backfill has waited for regular executions and older redeliveries.
  private void checkWaited(SlotEntry entry, long epoch, List<SeenCall> busy, JobHistory history) {
    if (!history.recurring()
        || !entry.isFirst()
        || !entry.cause().origin().isRedeliveryOrBackfill()
        || entry.cause().overlapOr(history.spec().policies().overlap()) == Overlap.ALLOW) {
      return;
    }
    for (SeenCall other : busy) {
      boolean precedes =
          history.redeliveries().times(other.due()) == 0 || other.due().isBefore(entry.due());
      boolean inFlight =
          other.epoch() == epoch && !history.calls().isLost(other) && !hasEnded(other, history);
      check(!(precedes && inFlight), "a redelivery didn't wait for a call", entry, other, history);
    }
  }

  private static boolean mayOverlap(SeenCall other, SeenCall call, JobHistory history) {
    // A triggered execution can start before a scheduled one that is due earlier, and the two
    // calls can arrive in either order.
    boolean allowedByTrigger =
        (history.exemptions().covers(call.due(), Exemption.TRIGGERED)
                || history.exemptions().covers(other.due(), Exemption.TRIGGERED))
            && (call.attempt() > 1
                || other.due().isAfter(call.due())
                || history.calls().isOlder(call, other));
    // The simulated receiver doesn't notice that a call is aborted.
    boolean aborted =
        (history.wasCancelled(other.due())
                || history.exemptions().covers(other.due(), Exemption.REPLACED_BY_TRIGGER))
            && hasEnded(other, history);
    return allowedByTrigger
        || aborted
        || other.due().equals(call.due())
        || other.epoch() != call.epoch()
        || history.calls().isLost(other)
        || history.redeliveries().times(other.due()) > 0;
  }

  /// Returns whether the log has recorded the end of a call. Outcomes are tracked only for a job's
  /// newest executions, and a long call can be followed by many skipped ones.
  private static boolean hasEnded(SeenCall call, JobHistory history) {
    return history.attempts().outcomes().containsKey(call.due())
        || history.attempts().wasAborted(call.due(), call.attempt());
  }
}
