package io.scheduleddb.testkit.promises;

import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.SeenCall;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Each occurrence has a unique id, regardless of which node sends it. The fence increases from one
/// leader to the next, and no leader sends a call after a later leader has.
final class StableIdAndFence extends Promise {
  private final Map<String, Occurrence> ids = new HashMap<>();
  private long newestEpoch;

  private record Occurrence(String job, Instant due) {}

  @Override
  void arrived(SeenCall call, JobHistory history) {
    Occurrence occurrence = new Occurrence(call.delivery().job().value(), call.due());
    Occurrence known = ids.putIfAbsent(call.delivery().webhookId(), occurrence);
    check(known == null || known.equals(occurrence), "the id of another", call);
    List<SeenCall> before = history.calls().arrivals(call.due());
    for (SeenCall earlier : before) {
      String id = earlier.delivery().webhookId();
      check(id.equals(call.delivery().webhookId()), "another id", earlier, call);
      boolean fenced =
          earlier.epoch() == call.epoch() || earlier.delivery().fence() < call.delivery().fence();
      check(fenced, "a fence that falls", earlier, call);
      boolean same = earlier.attempt() == call.attempt() && earlier.epoch() == call.epoch();
      check(
          !same || history.calls().isLost(earlier) || history.requests().doomed(),
          "twice under one leader",
          earlier,
          call);
    }
    check(call.epoch() >= newestEpoch, "by a deposed leader", newestEpoch, call);
    newestEpoch = call.epoch();
  }
}
