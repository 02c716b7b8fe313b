package io.scheduleddb.testkit.promises;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.step.ChildCounts;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.step.WaitDeadline;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A sleep never ends early, except on request. A wait for children ends exactly when the last one
/// has ended or the deadline has passed, with the counts of that moment. Each open wait has a
/// timer, whatever its execution does. A suspension lasts exactly until a wait or its snooze ends,
/// and keeps an exclusive concurrency key. Only a snooze keeps any other.
final class WaitsEndOnTime extends Promise {
  /// A wait that has begun.
  ///
  /// @param attempt the attempt that began it
  private record Wait(LeaseReport.Wait report, Instant until, int attempt) {}

  private record Suspension(LeaseId lease, @Nullable Instant snoozeEnd) {}

  private final JobStore.Reader store;
  private final SchedulerFactory schedulers;
  private final Map<SeenSteps, Map<String, Wait>> open = new LinkedHashMap<>();
  private final Map<SeenSteps, Suspension> suspensions = new LinkedHashMap<>();

  /// The executions that the current log entry has suspended.
  private final Set<SeenSteps> justSuspended = new HashSet<>();

  /// The executions that a pause held before or after the current log entry. A pause delays
  /// wake-ups and moves the deadlines of groups, which [ParentsFollowControls] checks.
  private final Set<SeenSteps> held = new HashSet<>();

  private final Set<Long> retried = new HashSet<>();
  private final Set<JobId> completed = new HashSet<>();

  /// The children that ran again after completing, which a parent may or may not have seen.
  private final Set<JobId> repeated = new HashSet<>();

  private final Map<List<Object>, Long> completedAtEnd = new HashMap<>();
  private final Map<List<Object>, Instant> abandoned = new HashMap<>();

  WaitsEndOnTime(JobStore.Reader store, SchedulerFactory schedulers) {
    this.schedulers = schedulers;
    this.store = store;
  }

  void retried(long job) {
    retried.add(job);
  }

  void begun(SeenSteps seen, LeaseId lease, List<LeaseReport.Wait> waits, Instant now) {
    for (LeaseReport.Wait wait : waits) {
      open.computeIfAbsent(seen, _ -> new LinkedHashMap<>())
          .computeIfAbsent(
              wait.name(), _ -> new Wait(wait, deadline(seen, wait, now), lease.attempt()));
    }
  }

  private Instant deadline(SeenSteps seen, LeaseReport.Wait wait, Instant now) {
    return switch (wait) {
      case LeaseReport.Sleep sleep ->
          seen.deadlines.computeIfAbsent(wait.name(), _ -> now.plus(sleep.delay()));
      case LeaseReport.AwaitEvent event ->
          seen.deadlines.computeIfAbsent(wait.name(), _ -> now.plus(event.timeout()));
      // A group begins again only after a redelivery.
      case LeaseReport.AwaitChildren group ->
          seen.deadlines.compute(wait.name(), (_, _) -> groupDeadline(seen, group, now));
    };
  }

  /// A wait that was open when its execution ended can keep its deadline, as a sleep does.
  private Instant groupDeadline(SeenSteps seen, LeaseReport.AwaitChildren group, Instant now) {
    Instant former = abandoned.remove(List.of(seen, group.name()));
    return former != null
            && schedulers.steps(store, seen.job, seen.due).openWaits().stream()
                .anyMatch(step -> step.name().equals(group.name()) && former.equals(step.until()))
        ? former
        : seen.deadline(group, now);
  }

  void suspended(SeenSteps seen, LeaseId lease, LeaseReport.Suspend report, Instant now) {
    seen.hasSuspended = true;
    begun(seen, lease, report.waits(), now);
    LeaseReport.Snooze snooze = report.snooze();
    suspensions.put(seen, new Suspension(lease, snooze == null ? null : now.plus(snooze.delay())));
    justSuspended.add(seen);
  }

  /// Forgets an execution whose steps are discarded.
  void restarted(SeenSteps seen) {
    open.remove(seen);
    suspensions.remove(seen);
  }

  /// Checks the state after a log entry.
  ///
  /// @param isRedelivering whether the entry may have reopened an execution after it had ended
  /// @return the executions in which a wait is over
  Set<SeenSteps> applied(Instant now, Set<JobId> children, boolean isRedelivering) {
    for (JobId id : children) {
      Job child = store.job(id);
      if (child != null && child.status() == JobStatus.COMPLETED) {
        completed.add(id);
      } else if (child != null && completed.remove(id)) {
        repeated.add(id);
      }
    }
    Set<SeenSteps> heldNow =
        Stream.concat(open.keySet().stream(), suspensions.keySet().stream())
            .filter(
                seen -> store.notes().note(seen.job, seen.due, ExecutionNote.HELD_SINCE) != null)
            .collect(Collectors.toSet());
    held.addAll(heldNow);
    Set<SeenSteps> woken = new LinkedHashSet<>();
    open.forEach((seen, waits) -> {
      SchedulerFactory.Steps steps = schedulers.steps(store, seen.job, seen.due);
      for (StoredStep step : held.contains(seen) ? steps.all() : List.<StoredStep>of()) {
        Instant until = step.until();
        if (step.kind() == StoredStep.Kind.CHILDREN && until != null) {
          waits.computeIfPresent(
              step.name(), (_, wait) -> new Wait(wait.report(), until, wait.attempt()));
        }
      }
      if (waits.values().removeIf(wait -> isOver(seen, steps, wait, now, isRedelivering))) {
        woken.add(seen);
      }
    });
    open.values().removeIf(Map::isEmpty);
    suspensions
        .entrySet()
        .removeIf(each ->
            isOver(
                each.getKey(),
                each.getValue(),
                woken.contains(each.getKey()),
                now,
                isRedelivering));
    held.retainAll(heldNow);
    retried.clear();
    justSuspended.clear();
    return woken;
  }

  private boolean isOver(
      SeenSteps seen,
      SchedulerFactory.Steps steps,
      Wait wait,
      Instant now,
      boolean isRedelivering) {
    String name = wait.report().name();
    SlotEntry entry = store.openExecutions().entry(seen.job, seen.due);
    StoredStep step =
        steps.all().stream().filter(each -> each.name().equals(name)).findFirst().orElse(null);
    boolean isGroup = wait.report() instanceof LeaseReport.AwaitChildren;
    Collection<JobId> children = members(seen, name);
    boolean haveEnded = isGroup && children.stream().allMatch(this::hasEnded);
    if (step != null && entry != null && steps.openWaits().contains(step)) {
      check(wait.until().equals(step.until()), "a wait has the wrong deadline", wait, step);
      check(
          !haveEnded || store.dependencies().firstSignal() != null,
          "a parent waits although its children have ended",
          wait);
      check(timers(seen).anyMatch(at -> !at.isAfter(wait.until())), "a wait has no timer", wait);
      return false;
    }
    if (step == null || !step.isDone()) {
      check(entry == null || isRedelivering, "a wait has disappeared", wait);
      completedAtEnd.remove(List.of(seen, name));
      abandoned.put(List.of(seen, name), wait.until());
      return true;
    }
    StoredStep before = seen.finished.get(name);
    if (before != null && before.order() == step.order()) {
      return true; // The handler didn't know that it had ended.
    }
    boolean isDue =
        !now.isBefore(wait.until())
            || switch (wait.report()) {
              case LeaseReport.Sleep _ -> retried.contains(seen.job);
              case LeaseReport.AwaitEvent _ -> seen.events.containsKey(name);
              case LeaseReport.AwaitChildren _ ->
                  haveEnded || children.stream().anyMatch(repeated::contains);
            };
    check(isDue || isRedelivering, "a wait ended early", wait);
    // An event that has arrived before its wait began is no progress.
    seen.budget.progressed(
        step.kind() == StoredStep.Kind.EVENT && step.until() == null ? 0 : wait.attempt(),
        entry == null ? 0 : entry.attempt());
    if (isGroup) {
      // After a timeout or a redelivery, a child can have changed later in the same entry.
      completedAtEnd.compute(
          List.of(seen, name),
          (_, _) ->
              isRedelivering || !now.isBefore(wait.until())
                  ? null
                  : children.stream().filter(completed::contains).count());
    }
    return true;
  }

  private Stream<Instant> timers(SeenSteps seen) {
    QueueTicket ticket = ticket(seen);
    return Stream.concat(
        Stream.ofNullable(ticket == null ? null : ticket.deadline()),
        store.leases().waitDeadlines(Integer.MAX_VALUE).stream()
            .filter(each -> each.job() == seen.job && each.due().equals(seen.due))
            .map(WaitDeadline::at));
  }

  private @Nullable QueueTicket ticket(SeenSteps seen) {
    return store.queues().standing(QueuePlacement.NONE, seen.job, seen.due).ticket();
  }

  /// @param hasEnded whether the log entry has ended one of its waits
  private boolean isOver(
      SeenSteps seen,
      Suspension suspension,
      boolean hasEnded,
      Instant now,
      boolean isRedelivering) {
    SlotEntry entry = store.openExecutions().entry(seen.job, seen.due);
    StoredLease lease = store.leases().lease(seen.job, seen.due);
    Instant snoozeEnd = suspension.snoozeEnd();
    if (entry == null
        || entry.state() != LEASED
        || lease == null
        || !lease.id().equals(suspension.lease())) {
      boolean isDue =
          hasEnded
              || held.contains(seen)
              || (snoozeEnd != null && (!now.isBefore(snoozeEnd) || retried.contains(seen.job)));
      check(entry == null || isDue || isRedelivering, "a suspension ended early", suspension);
      return true;
    }
    QueueTicket ticket = ticket(seen);
    check(
        !lease.phase().isOpen()
            && (ticket == null
                || !ticket.stage().hasKey()
                || isExclusive(ticket)
                || (snoozeEnd != null && !releasesKey(ticket))),
        "a suspended execution holds capacity",
        suspension);
    check(
        ticket == null
            || !justSuspended.contains(seen)
            || !isExclusive(ticket)
            || QueueTicket.Stage.LENDERS.contains(ticket.stage()),
        "a suspended execution has released an exclusive key",
        suspension);
    if (held.contains(seen)) {
      return false;
    }
    // A wait of an earlier lease can have ended earlier in the same entry.
    check(
        !hasEnded || justSuspended.contains(seen),
        "an execution sleeps through the end of a wait",
        suspension);
    Instant earliest =
        Stream.concat(
                Stream.ofNullable(snoozeEnd),
                open.getOrDefault(seen, Map.of()).values().stream().map(Wait::until))
            .min(Instant::compareTo)
            .orElse(null);
    check(
        lease.timing().expiresAt().equals(earliest),
        "a suspension has the wrong deadline",
        suspension,
        lease);
    return false;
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

  private static Collection<JobId> members(SeenSteps seen, String group) {
    return seen.groups.getOrDefault(group, Map.of()).values();
  }

  private boolean hasEnded(JobId id) {
    Job child = store.job(id);
    return child == null || (child.status().isFinal() && store.entries(child.number()).isEmpty());
  }

  private boolean releasesKey(QueueTicket ticket) {
    return queueOf(ticket).releasesKey(ticket.placement().jobKey());
  }

  private boolean isExclusive(QueueTicket ticket) {
    String key = ticket.placement().jobKey();
    Job job = Objects.requireNonNull(store.job(ticket.job()));
    return key != null
        && queueOf(ticket).concurrencyOf(key) == 1
        && queueOf(ticket).keyBackoff() != Queue.KeyBackoff.RELEASE
        && job.spec().placement().key() != null
        && job.spec().policies().holdKey() == null;
  }

  private Queue queueOf(QueueTicket ticket) {
    String name = ticket.placement().name();
    return Objects.requireNonNullElse(store.queues().queue(name), Queue.unlimited(name));
  }
}
