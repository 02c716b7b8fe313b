package io.scheduleddb.testkit.promises;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.store.JobStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// An execution that has steps or has been suspended is never skipped or missed, overlaps another
/// only by policy, and cancels its descendants when it is cancelled or deleted, even if the jobs in
/// between are gone.
final class ResumableExecutionsEnd extends Promise {
  private final JobStore.Reader store;
  private final Set<SeenSteps> open = new HashSet<>();
  private final List<JobId> toCancel = new ArrayList<>();

  /// All children that each job has ever had.
  private final Map<JobId, Set<JobId>> children = new HashMap<>();

  ResumableExecutionsEnd(JobStore.Reader store) {
    this.store = store;
  }

  void created(JobId parent, List<JobId> ids) {
    children.computeIfAbsent(parent, _ -> new LinkedHashSet<>()).addAll(ids);
  }

  private void expectCancellation(JobId child) {
    toCancel.add(child);
    children.getOrDefault(child, Set.of()).forEach(this::expectCancellation);
  }

  /// Checks the state after a log entry; see [WaitsEndOnTime#applied].
  void applied(Collection<SeenSteps> executions, boolean isRedelivering) {
    Set<Long> running = new HashSet<>();
    for (SeenSteps seen : executions) {
      SlotEntry entry = store.openExecutions().entry(seen.job, seen.due);
      if (entry != null) {
        open.add(seen);
        check(!isExclusive(entry) || running.add(seen.job), "two executions overlap", entry);
      } else if (open.remove(seen)) {
        ended(seen);
      }
    }
    if (isRedelivering) {
      toCancel.clear();
    } else if (store.dependencies().firstSignal() == null) {
      toCancel.stream()
          .flatMap(id -> Stream.ofNullable(store.job(id)))
          .forEach(child ->
              check(
                  child.status().isFinal(),
                  "a job outlived the cancellation of its ancestor",
                  child));
      toCancel.clear();
    }
  }

  private boolean isExclusive(SlotEntry entry) {
    JobSpec spec = Objects.requireNonNull(store.job(entry.job())).spec();
    return spec.schedule().recurring()
        && spec.policies().overlap() != Policies.Overlap.ALLOW
        && entry.cause().equals(SlotEntry.Cause.SCHEDULE)
        && (entry.state() == LEASED || store.leases().isSuspended(entry));
  }

  private void ended(SeenSteps seen) {
    Outcome outcome = store.outcome(seen.job, seen.due);
    check(
        !(seen.hasSuspended || seen.hasSteps())
            || (outcome != Outcome.SKIPPED && outcome != Outcome.MISSED),
        "started work was dropped",
        seen,
        outcome);
    if (outcome == Outcome.CANCELLED || outcome == null) {
      seen.children().forEach(this::expectCancellation);
    }
  }
}
