package io.scheduleddb.testkit.promises;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.step.ChildCounts;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.JobStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A sleep never ends early, except on request. A wait for children ends exactly when the last one
/// has ended or the deadline has passed, with the counts of that moment. Neither holds a
/// concurrency key.
final class WaitsEndOnTime extends Promise {
  private final JobStore.Reader store;
  private final List<SeenSteps.Wait> open = new ArrayList<>();
  private final Set<Long> retried = new HashSet<>();
  private final Set<JobId> completed = new HashSet<>();

  /// The children that ran again after completing, which a parent may or may not have seen.
  private final Set<JobId> repeated = new HashSet<>();

  private final Map<List<Object>, Long> completedAtEnd = new HashMap<>();

  WaitsEndOnTime(JobStore.Reader store) {
    this.store = store;
  }

  void retried(long job) {
    retried.add(job);
  }

  void suspended(SeenSteps seen, LeaseId lease, LeaseReport.Suspend wait, Instant now) {
    seen.hasSuspended = true;
    open.add(
        switch (wait) {
          case LeaseReport.Snooze snooze ->
              new SeenSteps.Wait(seen, lease, now.plus(snooze.delay()), null, true);
          case LeaseReport.Sleep sleep ->
              new SeenSteps.Wait(
                  seen,
                  lease,
                  seen.deadlines.computeIfAbsent(sleep.name(), _ -> now.plus(sleep.delay())),
                  null,
                  false);
          case LeaseReport.AwaitAny _ ->
              throw new IllegalStateException("no handler sends " + wait);
          // Handlers await a group again only if a redelivery has reopened it.
          case LeaseReport.AwaitChildren group ->
              new SeenSteps.Wait(
                  seen,
                  lease,
                  seen.deadlines.compute(group.name(), (_, _) -> seen.deadline(group, now)),
                  group.name(),
                  false);
        });
  }

  /// Checks the state after a log entry.
  ///
  /// @param isRedelivering whether the entry may have reopened an execution after it had ended
  void applied(Instant now, Set<JobId> children, boolean isRedelivering) {
    for (JobId id : children) {
      Job child = store.job(id);
      if (child != null && child.status() == JobStatus.COMPLETED) {
        completed.add(id);
      } else if (child != null && completed.remove(id)) {
        repeated.add(id);
      }
    }
    open.removeIf(wait -> isOver(wait, now, isRedelivering));
    retried.clear();
  }

  private boolean isOver(SeenSteps.Wait wait, Instant now, boolean isRedelivering) {
    SeenSteps seen = wait.execution();
    SlotEntry entry = store.openExecutions().entry(seen.job, seen.due);
    StoredLease lease = store.leases().lease(seen.job, seen.due);
    Collection<JobId> children = members(seen, wait.group());
    boolean haveEnded = wait.group() != null && children.stream().allMatch(this::hasEnded);
    if (entry != null
        && entry.state() == LEASED
        && lease != null
        && lease.id().equals(wait.lease())) {
      QueueTicket ticket =
          store.queues().standing(QueuePlacement.NONE, seen.job, seen.due).ticket();
      check(
          !lease.phase().isOpen()
              && (wait.isSnooze() || ticket == null || !ticket.stage().hasKey()),
          "a suspended execution holds capacity",
          wait);
      check(
          lease.timing().expiresAt().equals(wait.until()),
          "a wait has the wrong deadline",
          wait,
          lease);
      check(
          !haveEnded || store.dependencies().firstSignal() != null,
          "a parent waits although its children have ended",
          wait);
      return false;
    }
    boolean isDue =
        !now.isBefore(wait.until())
            || (wait.group() == null
                ? retried.contains(seen.job)
                : haveEnded || children.stream().anyMatch(repeated::contains));
    check(entry == null || isDue || isRedelivering, "a wait ended early", wait);
    if (wait.group() != null) {
      // After a timeout or a redelivery, a child can have changed later in the same entry.
      completedAtEnd.compute(
          List.of(seen, wait.group()),
          (_, _) ->
              isRedelivering || !now.isBefore(wait.until())
                  ? null
                  : children.stream().filter(completed::contains).count());
    }
    return true;
  }

  void checkCounts(SeenSteps seen, StoredStep group) {
    Collection<JobId> children = members(seen, group.name());
    ChildCounts counts = group.group().counts();
    Long expected = completedAtEnd.get(List.of(seen, group.name()));
    check(
        counts.total() == children.size() && counts.open() >= 0,
        "a group has the wrong size",
        seen,
        group);
    check(
        expected == null
            || children.stream().anyMatch(repeated::contains)
            || (counts.of(Outcome.COMPLETED) == expected && counts.open() == 0),
        "a group has the wrong counts",
        seen,
        group,
        expected);
  }

  private static Collection<JobId> members(SeenSteps seen, @Nullable String group) {
    return group == null ? List.of() : seen.groups.getOrDefault(group, Map.of()).values();
  }

  private boolean hasEnded(JobId id) {
    Job child = store.job(id);
    return child == null || (child.status().isFinal() && store.entries(child.number()).isEmpty());
  }
}
