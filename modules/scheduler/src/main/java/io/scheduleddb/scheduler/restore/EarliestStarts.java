package io.scheduleddb.scheduler.restore;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Computes a time before which a waiting one-time dependent job can't start, however its
/// predecessors end. Wherever that is uncertain, the result is too early rather than too late.
final class EarliestStarts {
  /// How far a chain of waiting jobs is followed, which limits the recursion.
  private static final int MAX_DEPTH = 100;

  private final JobStore.Reader reader;
  private final Map<Long, Instant> known = new HashMap<>();

  EarliestStarts(JobStore.Reader reader) {
    this.reader = reader;
  }

  Instant of(Job job, Schedule.After after) {
    return of(job, after, MAX_DEPTH);
  }

  private Instant of(Job job, Schedule.After after, int depth) {
    Instant start = known.get(job.number());
    if (start == null) {
      // A predecessor can be skipped before its own start, which only `any` accepts.
      int remaining = after.outcome() == AfterOutcome.ANY ? 0 : depth;
      List<Instant> ends =
          reader.dependencies().predecessors(job.number()).stream()
              .map(edge -> earliestEnd(edge.predecessor(), remaining))
              .toList();
      Instant unblocked =
          ends.isEmpty()
              ? Instant.EPOCH
              : after.outcome().isFailure() ? Collections.min(ends) : Collections.max(ends);
      start =
          (unblocked.isAfter(job.createdAt()) ? unblocked : job.createdAt()).plus(after.delay());
      known.put(job.number(), start);
    }
    return start;
  }

  private Instant earliestEnd(long number, int depth) {
    SlotEntry open = OpenExecutions.of(reader, number).first();
    if (open != null) {
      return open.due();
    }
    Job job = depth == 0 ? null : reader.job(number);
    return job != null
            && job.status() == JobStatus.PENDING
            && job.spec().schedule() instanceof Schedule.After after
        ? of(job, after, depth - 1)
        : Instant.EPOCH;
  }
}
