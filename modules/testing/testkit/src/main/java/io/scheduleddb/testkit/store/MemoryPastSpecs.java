package io.scheduleddb.testkit.store;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.store.PastSpecStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The replaced specs of jobs.
record MemoryPastSpecs(Tables tables, MemoryWriter writer) implements PastSpecStore.Writer {
  /// @param knownFrom the lowest fence for which this spec is known to be the right one
  record PastSpec(long untilIndex, Instant replacedAt, long knownFrom, JobSpec spec) {}

  /// Reads the committed state.
  record Committed(MemoryJobStore store) implements PastSpecStore.Reader {
    @Override
    public PastSpecStore.@Nullable Used usedBy(long job, long fence) {
      return store.<PastSpecStore.@Nullable Used>committed(tables -> {
        boolean isTracked = fence >= tables.pastSpecStart.getOrDefault(Tables.ONLY, Long.MAX_VALUE);
        for (PastSpec past : tables.pastSpecs.getOrDefault(job, List.of())) {
          if (past.untilIndex > fence) {
            return new PastSpecStore.Used(past.spec, true, isTracked && fence >= past.knownFrom);
          }
        }
        Job current = tables.jobs.get(job);
        return current == null ? null : new PastSpecStore.Used(current.spec(), false, isTracked);
      });
    }
  }

  @Override
  public void startAt(long index) {
    if (tables.pastSpecStart.isEmpty()) {
      writer.set(tables.pastSpecStart, Tables.ONLY, index);
    }
  }

  @Override
  public void keep(Job job, long index, Instant now, boolean inFlight) {
    List<PastSpec> specs = new ArrayList<>(tables.pastSpecs.getOrDefault(job.number(), List.of()));
    long since = specs.isEmpty() ? 0 : specs.getLast().untilIndex;
    Collection<Attempt> attempts = tables.attempts(job.number(), Instant.MIN, Instant.MAX).values();
    boolean mayBeUsed =
        attempts.size() > PastSpecStore.MAX_EXAMINED
            || attempts.stream().anyMatch(attempt -> attempt.fence() >= since);
    if (since == index || !(inFlight || mayBeUsed)) {
      return;
    }
    specs.add(new PastSpec(index, now, 0, job.spec()));
    if (specs.size() > PastSpecStore.MAX_PER_JOB) {
      long dropped = specs.removeFirst().untilIndex;
      PastSpec oldest = specs.getFirst();
      specs.set(0, new PastSpec(oldest.untilIndex, oldest.replacedAt, dropped, oldest.spec));
    }
    writer.set(tables.pastSpecs, job.number(), List.copyOf(specs));
  }

  @Override
  public PastSpecStore.@Nullable Replaced before(long job, long index) {
    return tables.pastSpecs.getOrDefault(job, List.of()).reversed().stream()
        .filter(past -> past.untilIndex < index)
        .findFirst()
        .map(past -> new PastSpecStore.Replaced(past.spec, past.untilIndex, past.replacedAt))
        .orElse(null);
  }

  /// Removes the oldest specs of a job, up to the first that an attempt may have used.
  void removeUnused(long job) {
    List<PastSpec> specs = tables.pastSpecs.get(job);
    if (specs != null) {
      List<PastSpec> kept = specs.stream().dropWhile(spec -> !isNeeded(job, spec)).toList();
      writer.set(tables.pastSpecs, job, kept.isEmpty() ? null : kept);
    }
  }

  private boolean isNeeded(long job, PastSpec spec) {
    Instant latestDue = spec.replacedAt.plus(PastSpecStore.CLOCK_MARGIN);
    return tables.attempts(job, Instant.MIN, latestDue).values().stream()
            .anyMatch(attempt -> attempt.fence() < spec.untilIndex)
        || Tables.of(job, tables.pending).keySet().stream()
            .anyMatch(open -> !open.due().isAfter(latestDue));
  }
}
