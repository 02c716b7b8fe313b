package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.SeenCall;

/// A leader runs two executions of a job concurrently only if the overlap policy allows it. Under
/// `replace`, the earlier call is aborted.
///
/// A trigger can override the policy for the execution that it starts, and retries of other
/// executions can then run concurrently with the triggered one. Redeliveries and backfills wait for
/// scheduled executions, but scheduled executions don't wait for them.
final class OverlapsByPolicyOnly extends Promise {
  @Override
  void arrived(SeenCall call, JobHistory history) {
    Overlap policy = history.deviations().overlap(call.due(), history.spec().policies().overlap());
    boolean known =
        history.recurring()
            && (!history.requests().triggered() || call.attempt() == 1)
            && history.redeliveries().times(call.due()) == 0;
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

  private static boolean mayOverlap(SeenCall other, SeenCall call, JobHistory history) {
    // A triggered execution can start before a scheduled one that is due earlier, and the two
    // calls can arrive in either order. A trigger can also abort the earlier call, which the
    // simulated receiver doesn't notice.
    boolean allowedByTrigger =
        history.requests().triggered()
            && (other.due().isAfter(call.due())
                || history.calls().isOlder(call, other)
                || hasEnded(other, history));
    // Cancelling an execution aborts its call too.
    boolean aborted = history.wasCancelled(other.due()) && hasEnded(other, history);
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
