package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.simulation.Exemption;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// `Scheduled-Fence` never decreases for a job or a concurrency key, in the order in which calls
/// start. It is strictly higher for a repeated call, for a job's next scheduled execution, and for
/// the next holder of a key. The execution history shows the same value that the receiver saw.
final class FenceIncreases extends Promise {
  private final Map<Object, SeenCall> lastStarted = new HashMap<>();
  private final Map<Object, SeenCall> highestArrived = new HashMap<>();
  private final Set<Sent> sent = new HashSet<>();

  private record Key(String queue, String key) {}

  private record Sent(JobId job, Instant due, int attempt, long fence) {}

  @Override
  void startedOn(SimulatedNode node, SeenCall call, JobHistory history) {
    sent.add(new Sent(history.id(), call.due(), call.attempt(), fence(call)));
    checkNotLower(history.id(), call);
    for (SeenCall earlier : history.calls().arrivals(call.due())) {
      check(fence(call) > fence(earlier), "a repeated call has no higher fence", earlier, call);
    }
    // Triggers, backfills and redeliveries can start several executions at the same time.
    // So can a new time for a one-time job, to which `skip` doesn't apply.
    Overlap overlap = history.spec().policies().overlap();
    boolean concurrent =
        overlap == Overlap.ALLOW || (overlap == Overlap.SKIP && !history.recurring());
    if (!concurrent && history.isScheduled(call.due())) {
      checkHigher(history, call);
    }
    Job job = node.reader().job(history.id());
    Key key = job == null ? null : key(job.spec().placement());
    if (key != null) {
      checkNotLower(key, call);
      if (holdsKeyAlone(call, history)) {
        checkHigher(key, call);
      }
    }
  }

  @Override
  void arrived(SeenCall call, JobHistory history) {
    if (history.isScheduled(call.due())) {
      highestArrived.merge(history, call, FenceIncreases::higher);
    }
    Key key = key(history.specOf(call).placement());
    if (key != null && holdsKeyAlone(call, history)) {
      highestArrived.merge(key, call, FenceIncreases::higher);
    }
  }

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.command() instanceof ExecutionCommand.RecordAttempt(var entry, var attempt, _, _)) {
      Sent recorded = new Sent(history.id(), entry.due(), attempt.number(), attempt.fence());
      check(sent.contains(recorded), "the recorded fence was never sent", logged);
    }
  }

  private void checkNotLower(Object scope, SeenCall call) {
    SeenCall before = lastStarted.put(scope, call);
    check(
        before == null || fence(before) <= fence(call), "the fence decreased", scope, before, call);
  }

  private void checkHigher(Object scope, SeenCall call) {
    SeenCall before = highestArrived.get(scope);
    check(
        before == null || fence(before) < fence(call),
        "the fence didn't increase",
        scope,
        before,
        call);
  }

  /// Returns whether no other job can hold this job's concurrency key at the same time. Only a
  /// named queue can allow several holders, and only a replacement can change a job's key.
  private static boolean holdsKeyAlone(SeenCall call, JobHistory history) {
    return !history.specOf(call).placement().isNamed()
        && !history.exemptions().covers(call.due(), Exemption.PLACEMENT_CHANGED);
  }

  private static @Nullable Key key(QueuePlacement placement) {
    return placement.key() == null ? null : new Key(placement.name(), placement.key());
  }

  private static SeenCall higher(SeenCall one, SeenCall other) {
    return fence(one) < fence(other) ? other : one;
  }

  private static long fence(SeenCall call) {
    return call.delivery().fence();
  }
}
