package io.scheduleddb.scheduler.statemachine.core;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.store.PastSpecStore;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Chooses the timeouts of a lease that a report opens before its call is recorded.
///
/// The log doesn't say when the call started, and the job may have been replaced since the attempt
/// became due. The lease therefore gets the longest timeouts of the callbacks that the job has had
/// since then, so that it doesn't expire sooner than its call allowed.
final class EarlyLeaseTerms {
  /// The maximum number of past specs that are read for one report.
  private static final int MAX_SPECS = 16;

  private static final LeaseTerms DEFAULT = new LeaseTerms(LeaseTerms.DEFAULT_WORK_TIMEOUT, null);

  private EarlyLeaseTerms() {}

  static LeaseTerms of(Job job, SlotEntry entry, ApplyContext context) {
    Instant earliestStart = entry.at().minus(DeliveryFence.CLOCKS_APART);
    LeaseTerms terms = ofCallback(job.spec());
    long index = Long.MAX_VALUE;
    for (int i = 0; i < MAX_SPECS; i++) {
      PastSpecStore.Replaced past = context.writer().pastSpecs().before(job.number(), index);
      // An attempt that was queued again after its call has a later start time, so older specs
      // count if no newer one has a callback.
      if (past == null || (terms != null && past.at().isBefore(earliestStart))) {
        break;
      }
      terms = longest(terms, ofCallback(past.spec()));
      index = past.index();
    }
    return Objects.requireNonNullElse(terms, DEFAULT);
  }

  private static @Nullable LeaseTerms ofCallback(JobSpec spec) {
    return spec.target() instanceof Target.Http http ? http.lease() : null;
  }

  private static @Nullable LeaseTerms longest(
      @Nullable LeaseTerms one, @Nullable LeaseTerms other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    Duration heartbeat = one.heartbeatTimeout();
    Duration otherHeartbeat = other.heartbeatTimeout();
    return new LeaseTerms(
        longer(one.workTimeout(), other.workTimeout()),
        heartbeat == null || otherHeartbeat == null ? null : longer(heartbeat, otherHeartbeat));
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }
}
