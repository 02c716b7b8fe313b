package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import java.time.Duration;
import java.util.List;

/// A new one-time worker job is in its queue as soon as it is stored, if it is due and nothing else
/// can delay it. It is never queued before it is due, or ahead of its concurrency key.
final class NewWorkIsQueuedWhenDue extends LeasePromise {
  private static final Duration MISFIRE_GRACE = Duration.ofSeconds(10);

  NewWorkIsQueuedWhenDue(LeaseModel model) {
    super(model);
  }

  @Override
  void afterEntry(LogEntry entry, List<Reply> replies, JobStore.Reader store) {
    if (replies.size() == 1
        && replies.getFirst() instanceof Reply.Stored(Job job, boolean created, _)
        && created
        && job.spec().target() instanceof Target.Worker
        && job.spec().schedule() instanceof Schedule.Once(var due, var debounce)) {
      boolean isReady =
          !due.isAfter(entry.time())
              && !due.plus(MISFIRE_GRACE).isBefore(entry.time())
              && debounce == null
              && (job.spec().placement().key() == null
                  || model
                          .queue(job.spec().placement().name())
                          .concurrencyOf(job.spec().placement().key())
                      == 0)
              && !model.deliveriesPaused
              && LogFeature.QUEUED_AT_CREATION.isIn(entry.format());
      boolean isQueued =
          store.entries(job.number()).getFirst().state() == ExecutionState.Untimed.QUEUED;
      check(
          isQueued == isReady,
          isReady ? "due work wasn't queued" : "work was queued too early",
          job);
    }
  }
}
