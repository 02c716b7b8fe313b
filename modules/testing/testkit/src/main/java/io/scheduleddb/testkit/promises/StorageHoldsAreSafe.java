package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Leases stay within the write budget, no call starts once the headroom is spent, and no execution
/// that was due during a storage hold is a misfire. This applies to all kinds of history, and
/// [EveryExecutionFinishes] shows that held work continues.
public final class StorageHoldsAreSafe extends Promise implements SimulationObserver {
  /// The least that an attempt must reserve.
  private static final int OUTCOME_BYTES = 4 << 10;

  /// The time for a leader to notice a change of the headroom.
  private static final Duration REACTION = Duration.ofSeconds(3);

  /// The time for a hold to be committed and applied. An overlap that the leader finds until then
  /// wasn't caused by the hold.
  private static final Duration COMMIT = Duration.ofMillis(500);

  private final SimulatedCluster cluster;
  private final Set<LeaseId> leased = new HashSet<>();
  private final Map<JobId, CallSender.Delivery> lastCalls = new HashMap<>();
  private Map<JobId, CallSender.Delivery> lastCallsBeforeHold = Map.of();
  private WriteBudget budget = WriteBudget.UNLIMITED;
  private Instant spentSince = Instant.MAX;
  private Instant heldSince = Instant.MAX;
  private Instant heldUntil = Instant.MAX;
  private long newest = -1;

  public StorageHoldsAreSafe(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  public void setHeadroom(Headroom headroom) {
    if (headroom.isSpent() != cluster.headroom.isSpent()) {
      spentSince = headroom.isSpent() ? cluster.now() : Instant.MAX;
    }
    cluster.headroom = headroom;
  }

  @Override
  public void started(SimulatedNode node, CallSender.Delivery delivery) {
    check(
        cluster.now().minus(REACTION).isBefore(spentSince),
        "a call started without headroom",
        delivery);
    lastCalls.put(delivery.job(), delivery);
  }

  @Override
  public void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    if (entry.position().index() <= newest) {
      return;
    }
    newest = entry.position().index();
    for (int i = 0; i < replies.size(); i++) {
      Command command = entry.commands().get(i).unwrapped();
      if (command instanceof PauseCommand.SetWriteBudget(WriteBudget next)) {
        replace(next, entry.time());
      } else if (replies.get(i) instanceof Reply.LeasesTaken taken && budget.isLimited()) {
        taken.leases().forEach(each -> checkLease(each, node));
      } else if (command instanceof ExecutionCommand.SkipExecutions skip
          && replies.get(i) instanceof Reply.Done) {
        checkNotMissed(skip, entry.time(), node);
      }
    }
  }

  @Override
  public void onStateReset(SimulatedNode node) {}

  private void replace(WriteBudget next, Instant now) {
    if (next.isHeld() != budget.isHeld()) {
      lastCallsBeforeHold = next.isHeld() ? Map.copyOf(lastCalls) : lastCallsBeforeHold;
      heldSince = next.isHeld() ? now : heldSince;
      heldUntil = next.isHeld() ? Instant.MAX : now;
    }
    budget = next;
  }

  private void checkLease(Reply.LeasesTaken.Taken taken, SimulatedNode node) {
    if (taken.lease().fence() == newest && leased.add(taken.lease().id())) {
      Job job = node.reader().job(taken.lease().job());
      boolean mayBePreferred =
          job == null
              || taken.mayBeTriggered()
              || job.spec().labels().containsKey(ParentLink.LABEL);
      long room = mayBePreferred ? budget.resumeBytes() : budget.startBytes();
      check(room > 0, "a lease began without room for its outcome", taken.lease(), budget);
      budget = budget.minus(OUTCOME_BYTES);
    }
  }

  private void checkNotMissed(
      ExecutionCommand.SkipExecutions skip, Instant now, SimulatedNode node) {
    Job job = node.reader().job(skip.entry().job());
    boolean isLost =
        skip.outcome() == Outcome.MISSED
            ? !StoredReason.DUE_DURING_PAUSE.text().equals(skip.reason())
            : skip.outcome() == Outcome.SKIPPED
                && now.minus(COMMIT).isAfter(heldSince)
                && skip.entry().cause().origin() == SlotEntry.Origin.SCHEDULED
                && String.valueOf(skip.reason()).startsWith("an earlier execution")
                && job != null
                && job.spec().schedule().recurring()
                && !overlapsUndelayedCall(job, skip.entry(), node);
    Duration age = Duration.between(skip.entry().due(), now);
    if (isLost && job != null && !PauseExpiry.explains(skip.reason(), age, job.spec())) {
      Instant start = job.spec().startOf(skip.entry().due());
      check(
          !start.isAfter(heldSince)
              || !start.isBefore(heldUntil)
              || start.isBefore(job.createdAt()),
          "an execution that was due during a storage hold was missed or skipped",
          skip);
    }
  }

  /// Returns whether a call that began before the hold was still running at the skipped time. The
  /// hold didn't cause that overlap, and a slow or deposed leader can find it without knowing of
  /// the hold.
  private boolean overlapsUndelayedCall(Job job, SlotEntry skipped, SimulatedNode node) {
    CallSender.Delivery call = lastCallsBeforeHold.get(job.id());
    if (call == null || !call.due().isBefore(skipped.due())) {
      return false;
    }
    return node.reader().entries(job.number()).stream()
            .anyMatch(open -> open.due().equals(call.due()) && open.attempt() == call.attempt())
        || node.reader().executions(job.number(), null, Integer.MAX_VALUE).stream()
            .filter(execution -> execution.due().equals(call.due()))
            .flatMap(execution -> execution.attempts().stream())
            .anyMatch(attempt ->
                attempt.number() == call.attempt()
                    && attempt.result().endedAt().isAfter(skipped.at()));
  }
}
