package io.scheduleddb.scheduler.health;

import static io.scheduleddb.api.store.HealthStore.Scope.SUSPECTS;
import static io.scheduleddb.api.store.HealthStore.Scope.SUSPECTS_WITH_RULE;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Sha256;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.log.IncidentCommand.OverdueGroup;
import io.scheduleddb.api.log.IncidentCommand.ReportBacklog;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.api.store.HealthStore.Scope;
import io.scheduleddb.scheduler.notification.NotificationRules;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the overdue executions of one-time jobs during one check.
///
/// Without `overdue_after`, an execution is overdue after an hour of failures, without a worker, or
/// with a [blocked key][BlockedKeyRules]. Those without a limit of their own can be millions, so
/// they get no record each: a queue's report covers all that were overdue by its time, and the next
/// one is sent only if another has become overdue. The first execution of a queue or handler
/// determines which others the search skips.
final class OneTimeCheck {
  /// Executions with further destinations are reported one by one.
  private static final int MAX_DESTINATIONS_PER_QUEUE = 16;

  /// The limit for the queues that are counted, and for the queues and the handlers that the search
  /// skips. Namespaces share each under the rule of [FairShare].
  private static final int MAX_QUEUES = 2_000;

  /// How long a queue isn't examined again, for each of its executions, and at most.
  private static final Duration REST_PER_EXECUTION = Duration.ofMillis(10);

  private static final Duration MAX_REST = ReportBacklog.MIN_INTERVAL;

  /// The executions of a queue that take a check a few seconds.
  private static final int LARGE_BACKLOG = 6_000;

  /// A job counts as one more execution for each such amount of payload.
  private static final int PAYLOAD_CHARS_PER_EXECUTION = 4_096;

  /// Identifies destinations by their hashes, because an address can have 15 KB.
  private static final class Backlog {
    final Duration limit;
    final Instant reportedUntil;
    final Map<String, OverdueGroup> groups = new TreeMap<>();
    final Set<String> withNews = new TreeSet<>();
    long examined;

    Backlog(Duration limit, @Nullable Instant reportedUntil) {
      this.limit = limit;
      this.reportedUntil = Objects.requireNonNullElse(reportedUntil, Instant.MIN);
    }
  }

  private final Instant now;
  private final Deadlines deadlines;
  private final Map<String, Instant> restingUntil;
  private final Map<String, Scope> scopes = new HashMap<>();
  private final Set<String> excusedHandlers = new HashSet<>();
  private final Map<String, Backlog> backlogs = new TreeMap<>();
  private boolean hasLargeBacklog;

  /// @param restingUntil the queues that checks skip for a while because of their size; this check
  ///   updates it
  OneTimeCheck(Instant now, Deadlines deadlines, Map<String, Instant> restingUntil) {
    this.now = now;
    this.deadlines = deadlines;
    this.restingUntil = restingUntil;
    restingUntil.values().removeIf(deadlines::hasPassed);
    restingUntil.keySet().forEach(queue -> scopes.put(queue, Scope.NONE));
  }

  /// Returns what remains to be examined of the queues that it knows.
  Map<String, Scope> scopes() {
    return scopes;
  }

  Set<String> excusedHandlers() {
    return excusedHandlers;
  }

  /// Returns whether it is counting a large queue, which later checks leave to it.
  boolean hasLargeBacklog() {
    return hasLargeBacklog;
  }

  /// Returns whether an execution must be reported by itself, and otherwise counts it if it is
  /// overdue.
  boolean isReportedAlone(OpenExecution open, IdleRules idleRules) {
    Job job = open.job();
    String queue = HealthStore.queueOf(job);
    boolean hasOwnLimit = job.spec().notifications().overdueAfter() != null;
    if (!hasOwnLimit && scopes.get(queue) == Scope.NONE) {
      return false;
    }
    NotificationRules rules = NotificationRules.of(job, open.reader());
    Duration limit = rules.overdueAfter();
    if (limit == null) {
      narrow(queue, rules.inherited().address(true) == null ? SUSPECTS_WITH_RULE : SUSPECTS);
      return isStuckAlone(open, rules.address(true), idleRules);
    }
    if (!limit.isPositive()) {
      if (!hasOwnLimit) {
        narrow(queue, Scope.NONE);
      }
      return false;
    }
    Backlog backlog = hasOwnLimit ? null : backlog(open, limit);
    String address = rules.address(true);
    return address != null
        && (hasOwnLimit
            || (backlog != null && StepRecords.parentOf(open.reader().notes(), job) == null))
        && isAlone(open, open.overdueAt(limit, now), address, backlog);
  }

  /// Like [#isReportedAlone], if no rule sets a limit.
  private boolean isStuckAlone(OpenExecution open, @Nullable String address, IdleRules idleRules) {
    Instant unserved = unservedSince(open, idleRules);
    BlockedKeyRules.Finding key = BlockedKeyRules.of(open, now);
    boolean isSuspect = unserved != null || key != null || !open.entry().isFirst();
    Backlog backlog = isSuspect ? backlog(open, JobHealth.PATIENCE) : null;
    if (backlog == null || address == null) {
      return false;
    }
    Instant at = isReportedBySchedule(open, address) ? null : stuckAt(open, unserved, idleRules);
    if (key != null && deadlines.hasPassed(key.since().plus(JobHealth.PATIENCE))) {
      // The report of its failures has named the key only if that was blocked by then.
      Instant blockedAt = key.since().plus(JobHealth.PATIENCE);
      at = at != null && at.isAfter(key.since()) && at.isBefore(blockedAt) ? at : blockedAt;
    }
    return at != null && isAlone(open, at, address, backlog);
  }

  /// Returns when an execution will have failed or lacked a worker for an hour, or null.
  private @Nullable Instant stuckAt(
      OpenExecution open, @Nullable Instant unserved, IdleRules idleRules) {
    return Stream.of(unserved, idleRules.failingSince(open))
        .filter(Objects::nonNull)
        .min(Instant::compareTo)
        .map(since -> OpenExecution.latest(since, open.start(now)).plus(JobHealth.PATIENCE))
        .orElse(null);
  }

  /// Returns since when an execution has lacked a worker, if its handler has had none for an hour.
  private @Nullable Instant unservedSince(OpenExecution open, IdleRules idleRules) {
    QueueTicket ticket =
        open.entry().state() == ExecutionState.Untimed.QUEUED ? open.ticket() : null;
    if (ticket == null || ticket.stage() != QueueTicket.Stage.READY) {
      return null;
    }
    String handler = HealthStore.handlerOf(ticket);
    if (excusedHandlers.contains(handler)) {
      return null;
    }
    Instant excusedAt = idleRules.excusedAt(open.entry(), ticket);
    if (excusedAt != null && deadlines.hasPassed(excusedAt.plus(JobHealth.PATIENCE))) {
      return OpenExecution.latest(open.waitingSince(), excusedAt);
    }
    if (hasRoom(excusedHandlers, handler)) {
      excusedHandlers.add(handler);
    }
    return null;
  }

  /// Returns whether a job descends from a recurring one that has the same destination.
  private static boolean isReportedBySchedule(OpenExecution open, String address) {
    ParentLink link = StepRecords.parentOf(open.reader().notes(), open.job());
    Job root = link == null ? null : open.reader().job(link.lineage().getFirst().job());
    return root != null
        && root.spec().schedule().recurring()
        && address.equals(NotificationRules.of(root, open.reader()).address(true));
  }

  /// Counts an execution that is overdue from `at`, or returns true if no backlog can report it.
  private boolean isAlone(
      OpenExecution open, Instant at, String address, @Nullable Backlog backlog) {
    SlotEntry entry = open.entry();
    return deadlines.hasPassed(at)
        && (backlog == null
            || (!count(entry, at, Sha256.hex(address), backlog)
                && at.isAfter(backlog.reportedUntil)))
        && open.reader().notes().note(entry.job(), entry.due(), ExecutionNote.OVERDUE) == null;
  }

  /// Returns null if the queue has been reported within the last hour.
  private @Nullable Backlog backlog(OpenExecution open, Duration limit) {
    String queue = HealthStore.queueOf(open.job());
    Backlog backlog = backlogs.get(queue);
    if (backlog == null) {
      backlog = new Backlog(limit, open.reader().health().reportedUntil(queue, limit));
      if (!hasRoom(backlogs.keySet(), queue)) {
        backlogs.values().removeIf(each -> each.withNews.isEmpty());
      }
      if (!deadlines.hasPassed(backlog.reportedUntil.plus(ReportBacklog.MIN_INTERVAL))
          || !hasRoom(backlogs.keySet(), queue)) {
        narrow(queue, Scope.NONE);
        return null;
      }
      backlogs.put(queue, backlog);
    }
    boolean wasSmall = backlog.examined < LARGE_BACKLOG;
    String payload = Objects.requireNonNullElse(open.job().spec().target().payload(), "");
    backlog.examined += 1 + payload.length() / PAYLOAD_CHARS_PER_EXECUTION;
    if (wasSmall && backlog.examined >= LARGE_BACKLOG) {
      restingUntil.put(queue, now.plus(MAX_REST));
      hasLargeBacklog = true;
    }
    return backlog;
  }

  private void narrow(String queue, Scope scope) {
    if (scopes.containsKey(queue) || hasRoom(scopes.keySet(), queue)) {
      scopes.put(queue, scope);
    }
  }

  private static boolean hasRoom(Set<String> queues, String queue) {
    long own = queues.stream().filter(NamespaceName.of(queue)::has).count();
    return FairShare.hasRoom(own, queues.size(), MAX_QUEUES);
  }

  /// Returns false if the queue has too many destinations.
  private static boolean count(
      SlotEntry entry, Instant overdueAt, String destination, Backlog backlog) {
    if (backlog.groups.size() == MAX_DESTINATIONS_PER_QUEUE
        && !backlog.groups.containsKey(destination)) {
      return false;
    }
    backlog.groups.merge(
        destination,
        new OverdueGroup(entry.job(), entry.due(), 1),
        (all, one) -> {
          OverdueGroup oldest = one.due().isBefore(all.due()) ? one : all;
          return new OverdueGroup(oldest.job(), oldest.due(), all.count() + 1);
        });
    if (overdueAt.isAfter(backlog.reportedUntil)) {
      backlog.withNews.add(destination);
    }
    return true;
  }

  /// Ends the check, and returns the reports.
  List<ReportBacklog> finish() {
    List<ReportBacklog> reports = new ArrayList<>();
    backlogs.forEach((queue, backlog) -> {
      Duration rest =
          Collections.min(List.of(REST_PER_EXECUTION.multipliedBy(backlog.examined), MAX_REST));
      if (backlog.examined >= LARGE_BACKLOG) {
        restingUntil.put(queue, now.plus(rest));
      }
      backlog.groups.keySet().retainAll(backlog.withNews);
      if (!backlog.groups.isEmpty()) {
        reports.add(
            new ReportBacklog(queue, backlog.limit, now, List.copyOf(backlog.groups.values())));
      }
    });
    return reports;
  }
}
