package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.SeenCall;

/// An `at_most_once` job is called at most once per execution under any fault, plus once for each
/// redelivery.
final class AtMostOnce extends Promise {
  @Override
  void arrived(SeenCall call, JobHistory history) {
    boolean once = history.spec().policies().delivery() == Guarantee.AT_MOST_ONCE;
    int redeliveries = history.redeliveries().times(call.due());
    check(
        !once || history.calls().arrivals(call.due()).size() <= redeliveries,
        "an at-most-once execution was called twice",
        history.calls().arrivals(call.due()),
        call);
  }
}
