package io.scheduleddb.scheduler.health;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Sha256;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.IncidentCommand.OverdueGroup;
import io.scheduleddb.api.log.IncidentCommand.ReportBacklog;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.scheduler.notification.NotificationRules;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Finds the overdue executions of one-time jobs during one check.
///
/// Those with an inherited limit can be millions. They get no record each: a queue's report covers
/// all that were overdue by its time, and the next one is sent only if another has become overdue.
final class OneTimeCheck {
  /// Executions with further destinations are reported one by one.
  private static final int MAX_DESTINATIONS_PER_QUEUE = 16;

  /// The limit for the queues that are counted, and for those that the search skips. Namespaces
  /// share each under the rule of [FairShare].
  private static final int MAX_QUEUES = 2_000;

  /// How long a queue isn't examined again, for each of its executions, and at most.
  private static final Duration REST_PER_EXECUTION = Duration.ofMillis(10);

  private static final Duration MAX_REST = ReportBacklog.MIN_INTERVAL;

  /// The executions of a queue that take a check a few seconds.
  private static final int LARGE_BACKLOG = 6_000;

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
  private final Set<String> skipped;
  private final Map<String, Backlog> backlogs = new TreeMap<>();
  private boolean hasLargeBacklog;

  /// @param restingUntil the queues that checks skip for a while because of their size; this check
  ///   updates it
  OneTimeCheck(Instant now, Deadlines deadlines, Map<String, Instant> restingUntil) {
    this.now = now;
    this.deadlines = deadlines;
    this.restingUntil = restingUntil;
    restingUntil.values().removeIf(deadlines::hasPassed);
    this.skipped = new HashSet<>(restingUntil.keySet());
  }

  /// Returns the queues whose executions with an inherited limit need no further examination.
  Set<String> skippedQueues() {
    return skipped;
  }

  /// Returns whether it is counting a large queue, which later checks leave to it.
  boolean hasLargeBacklog() {
    return hasLargeBacklog;
  }

  /// Returns whether an execution must be reported by itself, and otherwise counts it if it is
  /// overdue.
  boolean isReportedAlone(OpenExecution open) {
    Job job = open.job();
    String queue = HealthStore.queueOf(job);
    boolean isInherited = job.spec().notifications().overdueAfter() == null;
    if (isInherited && skipped.contains(queue)) {
      return false;
    }
    Backlog known = backlogs.get(queue);
    NotificationRules rules = NotificationRules.of(job, open.reader());
    Duration limit = isInherited && known != null ? known.limit : rules.overdueAfter();
    if (limit == null || !limit.isPositive()) {
      skip(queue, isInherited);
      return false;
    }
    Backlog backlog = isInherited ? backlog(open, limit) : null;
    String address = rules.address(true);
    if (address == null
        || (isInherited
            && (backlog == null || StepRecords.parentOf(open.reader().notes(), job) != null))) {
      return false;
    }
    Instant at = open.overdueAt(limit, now);
    return deadlines.hasPassed(at)
        && (backlog == null
            || (!count(open.entry(), at, Sha256.hex(address), backlog)
                && at.isAfter(backlog.reportedUntil)))
        && open.reader().notes().note(job.number(), open.entry().due(), ExecutionNote.OVERDUE)
            == null;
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
        skip(queue, true);
        return null;
      }
      backlogs.put(queue, backlog);
    }
    if (++backlog.examined == LARGE_BACKLOG) {
      restingUntil.put(queue, now.plus(MAX_REST));
      hasLargeBacklog = true;
    }
    return backlog;
  }

  private void skip(String queue, boolean isInherited) {
    if (isInherited && hasRoom(skipped, queue)) {
      skipped.add(queue);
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
