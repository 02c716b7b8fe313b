package io.scheduleddb.testkit.promises;

import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.SeenCall;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Each execution has a unique id, regardless of which node sends it. The fence increases from one
/// leader to the next, and once a newer leader has sent a call, no earlier leader sends another.
final class StableIdAndFence extends Promise {
  private final Map<String, ExecutionKey> ids = new HashMap<>();
  private long newestEpoch;

  private record ExecutionKey(String job, Instant due) {}

  @Override
  void arrived(SeenCall call, JobHistory history) {
    ExecutionKey execution = new ExecutionKey(call.delivery().job().value(), call.due());
    ExecutionKey known = ids.putIfAbsent(call.delivery().executionId(), execution);
    check(
        known == null || known.equals(execution), "two occurrences have the same webhook-id", call);
    List<SeenCall> before = history.calls().arrivals(call.due());
    int repeats = 0;
    for (SeenCall earlier : before) {
      String id = earlier.delivery().executionId();
      check(
          id.equals(call.delivery().executionId()),
          "the webhook-id changed between attempts",
          earlier,
          call);
      boolean fenced =
          earlier.epoch() == call.epoch() || earlier.delivery().fence() < call.delivery().fence();
      check(fenced, "the fence didn't increase under a new leader", earlier, call);
      boolean same = earlier.attempt() == call.attempt() && earlier.epoch() == call.epoch();
      repeats += same && !history.calls().isLost(earlier) ? 1 : 0;
      check(
          repeats <= history.redeliveries().restarts(call.due()),
          "one leader sent the same attempt twice",
          earlier,
          call);
    }
    check(
        call.epoch() >= newestEpoch,
        "a deposed leader sent a call after its successor",
        newestEpoch,
        call);
    newestEpoch = call.epoch();
  }
}
